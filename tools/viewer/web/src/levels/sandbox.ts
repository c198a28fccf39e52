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

/** Precedes the code on its first line. What the code logs outside of its function is kept for the first call, and sent at once, since loading may never end. */
const PRELUDE = 'globalThis.loggedAtLoad = captureLogs((line) => postMessage(line)).log;';

/**
 * Follows the code, so that its lines keep their numbers. It gets a port, says whether it has a function, and answers calls. A message
 * costs more than a call, so answers are collected for a moment. Only `oneByOne` sends each answer and logged line at once.
 */
const LISTENER = `
addEventListener('message', ({ ports: [port] }) => {
  port.onmessage = ({ data: { calls, oneByOne } }) => {
    let [answers, sent] = [[], performance.now()];
    for (const [index, line] of calls.entries()) {
      answers.push(answerCall(line, (logged) => oneByOne && port.postMessage(logged)));
      if (!oneByOne && index + 1 < calls.length && performance.now() < sent + 50) continue;
      port.postMessage(answers);
      [answers, sent] = [[], performance.now()];
    }
  };
  port.postMessage(typeof reconcile === 'function');
});`;

export class Sandbox {
  private readonly frame = document.createElement('iframe');
  private readonly calls = new MessageChannel();
  private readonly errors = new MessageChannel();
  /** What the code has logged while it was loaded. */
  readonly loadingLog: string[] = [];

  /** Resolves when the code can be called, or with the reason why it cannot. */
  load(code: string, answerCall: string): Promise<LoadError | null> {
    return new Promise((resolve) => {
      let timer = window.setTimeout(() => resolve({ kind: 'no-sandbox' }), FRAME_PATIENCE_MS);
      this.calls.port1.onmessage = ({ data }) => resolve(data === true ? null : { kind: 'no-function' });
      this.errors.port1.onmessage = ({ data }: MessageEvent<{ message: string; line: number } | string | null>) => {
        if (typeof data === 'string') {
          if (this.loadingLog.length < LOG_LINES_MAX) this.loadingLog.push(data.slice(0, LOG_WIDTH_MAX));
          return;
        }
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

  /**
   * The answers to some calls. If one does not come in time, no more calls are answered. With `oneByOne`, the last answer then says so.
   * Without it, the result is null, since it is not known which call that was.
   */
  answer(calls: string[], oneByOne: boolean): Promise<string[] | null> {
    return new Promise((resolve) => {
      const answers: string[] = [];
      let [timer, log] = [0, [] as string[]];
      const wait = (): void => {
        clearTimeout(timer);
        if (answers.length >= calls.length) resolve(answers.slice(0, calls.length));
        else timer = window.setTimeout(() => resolve(oneByOne ? [...answers, JSON.stringify({ timeout: true, log })] : null), PATIENCE_MS);
      };
      this.calls.port1.onmessage = ({ data }: MessageEvent<unknown>) => {
        if (!Array.isArray(data)) {
          if (log.length < LOG_LINES_MAX) log.push(String(data).slice(0, LOG_WIDTH_MAX));
          return;
        }
        log = [];
        for (const answer of data) answers.push(typeof answer === 'string' && answer.length <= ANSWER_LENGTH_MAX ? answer : '{"error":"the result is larger than 1 MiB"}');
        wait();
      };
      this.calls.port1.postMessage({ calls, oneByOne });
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
