/**
 * Runs a learner's code in a worker inside a sandboxed frame. The frame has an opaque origin and a policy that allows no
 * connection, so the code reaches no network, page or storage. Nothing that it sends back is trusted.
 */

/** How long the code may take to load, and for one call. */
const PATIENCE_MS = 1_500;
/** How long the frame may take to load. */
const FRAME_PATIENCE_MS = 15_000;
const ANSWER_LENGTH_MAX = 1 << 20;
const [LOG_LINES_MAX, LOG_WIDTH_MAX] = [20, 400];

/** Why code cannot be called. */
export type LoadError = { kind: 'no-sandbox' | 'no-function' | 'stuck' } | { kind: 'error'; message: string; line: number };

/** Precedes the code on its first line, and keeps what it logs outside of its function. */
const PRELUDE = `globalThis.loggedAtLoad = []; for (const name of ['log', 'info', 'warn', 'error', 'debug']) console[name] = (...values) => void (loggedAtLoad.length < 20 && loggedAtLoad.push(values));`;

/** Follows the code, so that its lines keep their numbers. It gets a port, says whether it has a function, and answers each call. Each logged line is sent at once, since the call may never end. */
const LISTENER = `
addEventListener('message', ({ ports: [port] }) => {
  port.onmessage = ({ data }) => data.forEach((line) => port.postMessage(answerCall(line, (logged) => port.postMessage([logged]))));
  port.postMessage(typeof reconcile === 'function');
});`;

export class Sandbox {
  private readonly frame = document.createElement('iframe');
  private readonly calls = new MessageChannel();
  private readonly errors = new MessageChannel();

  /** Resolves when the code can be called, or with the reason why it cannot. */
  load(code: string, answerCall: string): Promise<LoadError | null> {
    return new Promise((resolve) => {
      let timer = window.setTimeout(() => resolve({ kind: 'no-sandbox' }), FRAME_PATIENCE_MS);
      this.calls.port1.onmessage = ({ data }) => resolve(data === true ? null : { kind: 'no-function' });
      this.errors.port1.onmessage = ({ data }: MessageEvent<{ message: string; line: number } | null>) => {
        clearTimeout(timer);
        // An unclosed bracket is noticed only in what follows the code.
        const lastLine = code.trimEnd().split('\n').length;
        if (data) resolve({ kind: 'error', message: data.message.replace(/^Uncaught /, ''), line: Math.min(data.line, lastLine) });
        else timer = window.setTimeout(() => resolve({ kind: 'stuck' }), PATIENCE_MS);
      };
      this.frame.onload = () => this.frame.contentWindow?.postMessage(`${PRELUDE}${code}\n;${answerCall}${LISTENER}`, '*', [this.calls.port2, this.errors.port2]);
      this.frame.setAttribute('sandbox', 'allow-scripts');
      this.frame.hidden = true;
      this.frame.src = 'sandbox.html';
      document.body.append(this.frame);
    });
  }

  /** The answers to some calls. If one does not come in time, the last says so, and no more calls are answered. */
  answer(calls: string[]): Promise<string[]> {
    return new Promise((resolve) => {
      const answers: string[] = [];
      let [timer, log] = [0, [] as string[]];
      const wait = (): void => {
        clearTimeout(timer);
        if (answers.length < calls.length) timer = window.setTimeout(() => resolve([...answers, JSON.stringify({ timeout: true, log })]), PATIENCE_MS);
        else resolve([...answers]);
      };
      this.calls.port1.onmessage = ({ data }: MessageEvent<unknown>) => {
        if (Array.isArray(data)) return void (log.length < LOG_LINES_MAX && log.push(String(data[0]).slice(0, LOG_WIDTH_MAX)));
        log = [];
        answers.push(typeof data === 'string' && data.length <= ANSWER_LENGTH_MAX ? data : '{"error":"the result is larger than 1 MiB"}');
        wait();
      };
      this.calls.port1.postMessage(calls);
      wait();
    });
  }

  /** Stops the code, also in an endless loop. */
  close(): void {
    this.calls.port1.close();
    this.errors.port1.close();
    this.frame.remove();
  }
}
