/**
 * Sorts the bytes of a WebAssembly module by their kind, and back. Apart, opcodes, offsets and the like compress a tenth better.
 *
 * Both directions take the same walk, which depends only on the bytes that it has passed. So any input comes back as it
 * was, and an instruction that the walk does not know only compresses less well.
 */

const [OTHER, SIZES, CODE, CALLS, CONSTANTS, WIDE_CONSTANTS, LOCAL_READS, LOCAL_WRITES, OFFSETS, HIGH_OFFSETS] = [0, 1, 2, 3, 4, 5, 6, 7, 8, 9];
const STREAMS = 10;
/** The packed form begins with the length of each stream. */
const HEAD = 4 * STREAMS;
const CODE_SECTION = 10;

/** Names the stream of each byte in turn. `next` is given its place in the module, and returns it. */
function walk(total: number, next: (stream: number, place: number) => number): void {
  let [place, length] = [0, total];
  const byte = (stream: number): number => (place < length ? next(stream, place++) : 0);
  /** The bytes after the first go to the stream `high`. */
  const number = (stream: number, high = stream): number => {
    for (let [value, scale] = [0, 1]; ; scale *= 128) {
      const part = byte(scale === 1 ? stream : high);
      value += (part & 127) * scale;
      if (part < 128) return value;
    }
  };
  const endAfter = (size: number): number => Math.min(length, place + size);
  const instruction = (): void => {
    const code = byte(CODE);
    if (code === 0x10) number(CALLS);
    else if (code >= 0x20 && code <= 0x22) number(code === 0x20 ? LOCAL_READS : LOCAL_WRITES);
    else if (code >= 0x28 && code <= 0x3e) {
      number(CODE);
      number(OFFSETS, HIGH_OFFSETS);
    } else if (code === 0x41 || code === 0x42) number(code === 0x41 ? CONSTANTS : WIDE_CONSTANTS);
    else if (code === 0x0e) for (let count = number(CODE); count >= 0 && place < length; count--) number(CODE);
    else if (code === 0x11) [CODE, CODE].forEach((stream) => number(stream));
    else if ((code >= 0x02 && code <= 0x04) || code === 0x0c || code === 0x0d || code === 0x23 || code === 0x24 || code === 0xfc) number(CODE);
  };
  for (const end = endAfter(8); place < end; ) byte(OTHER);
  while (place < length) {
    const [section, end] = [byte(OTHER), endAfter(number(OTHER))];
    if (section === CODE_SECTION) number(OTHER);
    while (section === CODE_SECTION && place < end) {
      const last = endAfter(number(SIZES));
      for (let locals = 2 * number(CODE); locals > 0 && place < last; locals--) number(CODE);
      // No instruction reaches into the next function, whatever its bytes are taken for.
      length = last;
      while (place < last) instruction();
      length = total;
    }
    while (place < end) byte(OTHER);
  }
}

const IN_ORDER = Uint8Array.from({ length: 256 }, (_, byte) => byte);

/** A move-to-front transform of the local variables of each function. The bytes of other streams pass unchanged. */
class RecentLocals {
  private readonly order = IN_ORDER.slice();

  encode(stream: number, byte: number): number {
    if (!this.applies(stream)) return byte;
    const rank = this.order.indexOf(byte);
    this.moveToFront(rank);
    return rank;
  }

  decode(stream: number, rank: number): number {
    return this.applies(stream) ? this.moveToFront(rank) : rank;
  }

  /** A size begins a new function. */
  private applies(stream: number): boolean {
    if (stream === SIZES) this.order.set(IN_ORDER);
    return stream === LOCAL_READS || stream === LOCAL_WRITES;
  }

  private moveToFront(rank: number): number {
    const byte = this.order[rank] ?? 0;
    this.order.copyWithin(1, 0, rank)[0] = byte;
    return byte;
  }
}

/** Where each stream begins in the packed form. */
function starts(packed: Uint8Array): Uint32Array {
  const [head, places] = [new DataView(packed.buffer, packed.byteOffset), new Uint32Array(STREAMS).fill(HEAD)];
  for (let stream = 1; stream < STREAMS; stream++) places[stream] = (places[stream - 1] ?? 0) + head.getUint32(4 * (stream - 1));
  return places;
}

export function split(module: Uint8Array): Uint8Array {
  const packed = new Uint8Array(HEAD + module.length);
  const head = new DataView(packed.buffer);
  walk(module.length, (stream, place) => (head.setUint32(4 * stream, head.getUint32(4 * stream) + 1), module[place] ?? 0));
  const [places, locals] = [starts(packed), new RecentLocals()];
  walk(module.length, (stream, place) => {
    const byte = module[place] ?? 0;
    packed[advance(places, stream)] = locals.encode(stream, byte);
    return byte;
  });
  return packed;
}

export function join(packed: Uint8Array): Uint8Array<ArrayBuffer> {
  const [module, places, locals] = [new Uint8Array(packed.length - HEAD), starts(packed), new RecentLocals()];
  walk(module.length, (stream, place) => (module[place] = locals.decode(stream, packed[advance(places, stream)] ?? 0)));
  return module;
}

/** The place of the next byte of a stream. */
function advance(places: Uint32Array, stream: number): number {
  const place = places[stream] ?? 0;
  places[stream] = place + 1;
  return place;
}
