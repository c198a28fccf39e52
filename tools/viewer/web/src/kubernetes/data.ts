/** The comparison of a report that was made with `--also kubernetes`. `reports/side-by-side/src/json/page.rs` writes it. */
import type { Steps } from '../data';

export const SYSTEMS = { both: '', swarm: 'Swarm', kubernetes: 'Kubernetes' };

export interface Note {
  text: string;
  subjects: string[];
}

/** Name, node, image, when it began to terminate, and the states of its container. */
export type Pod = [string, string | null, string, number | null, Steps<[string]>];

export interface Workload {
  name: string;
  isJob: boolean;
  /** The pods that serve, are wanted, are lacking, terminate, and have succeeded. */
  counts: Steps<[number, number, number, number, number]>;
  /** Null if they are too many. */
  pods: Pod[] | null;
}

/** Key, English label, subject, and its value under Swarm and Kubernetes. Numbers per node have the first and last node. */
export type Metric = [string, string, string, string | null, string | null, [string, string]?];

export interface KubernetesData {
  version: string;
  /** When the scenario ends. Both runs may go on beyond it. */
  planned: number;
  /** The result in one sentence. Null if nothing is comparable. */
  verdict: string | null;
  /** Why services or requests have no figures under Kubernetes. */
  withheld: string[];
  /** Says that Kubernetes ran surplus containers of a service with data. */
  warning: string | null;
  story: [number, keyof typeof SYSTEMS, string][];
  /** The number of further lines of the story. */
  untold: number;
  metrics: Metric[];
  trials: string[];
  assumed: Note[];
  notTranslated: Note[];
  /** Under Swarm and under Kubernetes: the replicas of all services that serve, and those that are wanted. */
  serving: [Steps<[number, number]>, Steps<[number, number]>];
  services: Workload[];
  nodes: [string, Steps<[string]>][];
  /** The name of each source of requests, and how many of those of a second were lost. */
  sources: [string, [number, number][]][];
}
