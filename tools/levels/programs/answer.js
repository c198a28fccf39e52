// The rest connects your function with swarm-sim. It needs no change.
function answerCall(line) {
  const { desired, observed, memory, now } = JSON.parse(line);
  const log = [];
  const show = (value) => (typeof value === 'object' ? JSON.stringify(value) : String(value));
  for (const name of ['log', 'info', 'warn', 'error', 'debug']) {
    console[name] = (...values) => void (log.length < 20 && log.push(values.map(show).join(' ').slice(0, 400)));
  }
  // Equal calls get equal random numbers, and the clock shows the simulated time.
  let state = [...line].reduce((hash, letter) => Math.imul(hash ^ letter.charCodeAt(0), 16777619), 1);
  Math.random = () => {
    state = (state + 0x9e3779b9) | 0;
    const mixed = Math.imul(state ^ (state >>> 16), 0x85ebca6b);
    return (Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35) >>> 0) / 2 ** 32;
  };
  if (globalThis.crypto) crypto.randomUUID = () => 'xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx'.replace(/x/g, () => Math.floor(Math.random() * 16).toString(16));
  const RealDate = (answerCall.RealDate ??= Date);
  globalThis.Date = new Proxy(RealDate, {
    construct: (_, values) => new RealDate(...(values.length ? values : [now * 1000])),
    apply: () => new RealDate(now * 1000).toUTCString(),
    get: (_, name) => (name === 'now' ? () => now * 1000 : RealDate[name]),
  });
  // JSON would drop or change other values in silence.
  function plain(key, value) {
    const kind = Object.prototype.toString.call(this[key]).slice(8, -1);
    const isPlain = kind === 'Number' ? Number.isFinite(value) : ['Object', 'Array', 'String', 'Boolean', 'Null', 'Undefined'].includes(kind);
    if (isPlain) return value;
    throw `"${key}" is ${kind === 'Number' ? value : `a ${kind}`}, but orders and memory can hold only plain objects, arrays, strings and finite numbers`;
  }
  try {
    const orders = reconcile(desired, observed, memory, now) ?? null;
    if (orders instanceof Promise) throw 'reconcile must return its orders at once: remove `async`';
    return JSON.stringify({ orders, memory, log }, plain);
  } catch (error) {
    const place = /(?:^ +at |@).*:(\d+):\d+\)?$/m.exec(String(error?.stack).split('answerCall')[0]);
    return JSON.stringify({ error: String(error), line: place && Number(place[1]), log });
  }
}
