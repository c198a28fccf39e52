// The rest connects your function with swarm-sim. It needs no change.
function captureLogs(onLog) {
  // A value as a console shows it. `outer` has the objects that contain it.
  function show(value, outer = []) {
    if (typeof value === 'string') return outer.length ? JSON.stringify(value) : value;
    if (typeof value === 'function') return `[Function ${value.name}]`;
    if (typeof value !== 'object' || value === null) return String(value);
    if (outer.includes(value)) return '[Circular]';

    const kind = Object.prototype.toString.call(value).slice(8, -1);
    const inner = (part) => show(part, [...outer, value]);
    if (kind === 'RegExp') return String(value);
    if (kind === 'Date') return String(value.toJSON());
    if (outer.length > 4) return `[${kind}]`;
    if (kind === 'Error') return 'cause' in value ? `${value} (cause: ${inner(value.cause)})` : String(value);

    const list = (parts, each) => [...parts].slice(0, 50).map(each).join(', ');
    if (kind === 'Array') return `[${list(value, inner)}]`;
    if (kind === 'Set') return `Set {${list(value, inner)}}`;
    if (kind === 'Map') return `Map {${list(value, ([key, part]) => `${inner(key)} => ${inner(part)}`)}}`;
    // To list its items would use it up.
    if (typeof value.next === 'function') return `[${kind}: log [...it] to see its items]`;
    return `{${list(Object.entries(value), ([key, part]) => `${key}: ${inner(part)}`)}}`;
  }

  const log = [];
  function write(...values) {
    if (log.length >= 20) return;
    const words = values.map((value) => show(value));
    const first = typeof values[0] === 'string' ? [words.shift().replace(/%[sdifoO]/g, (mark) => words.shift() ?? mark)] : [];
    log.push([...first, ...words].join(' ').slice(0, 400));
    onLog(log.at(-1));
  }
  for (const name of ['log', 'info', 'warn', 'error', 'debug', 'dir', 'table', 'trace']) console[name] = write;
  console.assert = (holds, ...values) => void (holds || write('Assertion failed:', ...values));
  return { log, show };
}

function answerCall(line, onLog = () => {}) {
  const { desired, observed, memory, now } = JSON.parse(line);
  const { log, show } = captureLogs(onLog);
  for (const logged of globalThis.loggedAtLoad?.splice(0) ?? []) console.log(logged);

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
    return JSON.stringify({ error: show(error), line: place && Number(place[1]), log });
  }
}
