import { useLayoutEffect, useReducer } from 'preact/hooks';

/** A value outside all components. Those that `use` it render again when it is set. */
export function shared(first) {
  let value = first;
  const users = new Set();
  return {
    get: () => value,
    set(next) {
      value = next;
      users.forEach((update) => update());
    },
    use() {
      const [, update] = useReducer((count) => count + 1, 0);
      useLayoutEffect(() => {
        users.add(update);
        return () => users.delete(update);
      }, []);
      return value;
    },
  };
}
