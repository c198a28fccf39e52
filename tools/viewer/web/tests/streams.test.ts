/** The form in which the web site sends its engine. */
import { expect, test } from 'vitest';
import { join, split } from '../src/streams';

test('any bytes come back as they were, and those of code are sorted', () => {
  const body = [0, 0x20, 7, 0x28, 2, 9, 0x41, 0x80, 1, 0x10, 5, 0x21, 7, 0x0b];
  const module = Uint8Array.of(0, 97, 115, 109, 1, 0, 0, 0, 10, body.length + 2, 1, body.length, ...body);
  const noise = Array.from({ length: 500 }, (_, place) => (place * place * 31 + 10) % 256);
  // The call, the constant, the local variable, the same one again, and the offset.
  expect([...split(module).slice(-6)]).toEqual([5, 0x80, 1, 7, 0, 9]);
  for (let length = 0; length <= module.length; length++) {
    const bytes = Uint8Array.of(...module.slice(0, length), ...(length % 2 ? noise : []));
    expect(join(split(bytes))).toEqual(bytes);
  }
});
