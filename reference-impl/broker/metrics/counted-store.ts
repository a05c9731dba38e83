import type { MessageToStore } from '../../message/types.ts';
import type { AppendResult, MessageStore } from '../../store/types.ts';

/** Wraps a store so that `appended` is called for each successful append made through the wrapper. */
export function withAppendListener(
  store: MessageStore,
  appended: (message: MessageToStore, result: AppendResult) => void,
): MessageStore {
  const append: MessageStore['append'] = (message) => {
    const result = store.append(message);
    if (typeof result !== 'string') appended(message, result);
    return result;
  };
  const methods = new Map<string | symbol, unknown>([['append', append]]);
  return new Proxy(store, {
    get(target, name) {
      const known = methods.get(name);
      if (known !== undefined) return known;
      const value: unknown = Reflect.get(target, name, target);
      if (typeof value !== 'function') return value;
      const bound: unknown = value.bind(target);
      methods.set(name, bound);
      return bound;
    },
    set: (target, name, value) => Reflect.set(target, name, value, target),
  });
}
