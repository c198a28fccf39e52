/** The session as a file or a link that gives the same run elsewhere. */
import { address, linkToText, textsInAddress } from './address';
import { downloadFile } from './download';
import { engine, hasFiles, isTrusted, scenario } from './engine';
import { mayLeavePage } from './secrets';

/** A scenario with the files of this machine that it reads. Null if it reads none, or is not valid. */
async function withFiles(text: string): Promise<string | null> {
  if (!hasFiles.value || !isTrusted.value) return null;
  const answer = (await engine.value?.({ ask: 'embed', text, label: scenario.value?.label ?? '' }).catch(() => null)) as { text?: string | null } | null;
  return answer?.text ?? null;
}

export async function saveScenario(text = scenario.value?.text ?? ''): Promise<void> {
  const whole = await withFiles(text);
  if (!(await mayLeavePage([whole ?? text], 'file'))) return;

  // The session of a stack file must not be taken for that file, or replace it.
  const name = scenario.value?.label.replace(/.*[/\\]|\.ya?ml$/g, '') ?? 'scenario';
  downloadFile(`${name}${whole === null ? '' : '-session'}.yaml`, whole ?? text, 'text/yaml');
}

/** The part of a link after its `#`. Null if it is too long, and undefined if the user keeps its secrets on this page. */
export async function sharedAddress(): Promise<string | null | undefined> {
  const { text = '', label = '' } = scenario.value ?? {};
  const whole = await withFiles(text);
  if (!(await mayLeavePage(whole === null ? textsInAddress(true) : [whole], 'link'))) return undefined;
  return whole === null ? address(true) : linkToText(whole, label);
}
