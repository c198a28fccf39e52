/** Signals whose values outlast a reload. */
import { effect, signal, type Signal } from '@preact/signals';

/** With `localStorage`, all tabs share the value. Without any storage, it lasts until the page is closed. */
export function storedSignal<T>(storage: 'localStorage' | 'sessionStorage', key: string, first: T): Signal<T> {
  const read = (): T => {
    try {
      return (JSON.parse(window[storage].getItem(key) ?? 'null') as T | null) ?? first;
    } catch {
      return first;
    }
  };
  let known = read();
  const value = signal(known);

  addEventListener('storage', (event) => {
    if (event.key === key) value.value = known = read();
  });
  effect(() => {
    if (value.value === known) return;
    known = value.value;
    try {
      window[storage].setItem(key, JSON.stringify(known));
    } catch {
      // The storage is full, or switched off.
    }
  });
  return value;
}
