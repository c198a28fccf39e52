/** Runs the engine beside the page, so that the page stays responsive. */
interface Engine {
  memory: WebAssembly.Memory;
  question: (length: number) => number;
  answer: () => number;
  text: () => number;
}

const compiled = WebAssembly.compileStreaming(fetch('engine.wasm'));
let engine: Engine | null = null;

async function ask(question: string): Promise<string> {
  engine ??= (await WebAssembly.instantiate(await compiled)).exports as unknown as Engine;
  const bytes = new TextEncoder().encode(question);
  // Memory may grow with each call, which replaces its buffer.
  const place = engine.question(bytes.length);
  new Uint8Array(engine.memory.buffer).set(bytes, place);
  const length = engine.answer();
  return new TextDecoder().decode(new Uint8Array(engine.memory.buffer, engine.text(), length));
}

self.onmessage = async ({ data }: MessageEvent<string>): Promise<void> => {
  try {
    self.postMessage(await ask(data));
  } catch (error) {
    // After a trap the memory cannot be trusted. The next question gets a new engine.
    engine = null;
    self.postMessage(JSON.stringify({ problem: `the engine has stopped: ${String(error)}` }));
  }
};
