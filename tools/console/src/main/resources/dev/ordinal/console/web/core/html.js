// One function for each element. Strings are always text: nothing here makes markup from them.
import { h, isValidElement } from 'preact';

export { Fragment, h } from 'preact';

const isProperties = (first) =>
  typeof first === 'object' && first !== null && !Array.isArray(first) && !isValidElement(first);

/** `tags.div({ class: 'card' }, child, …)`; the properties may be left out. */
export const tags = new Proxy({}, {
  get: (_, name) => (...parts) => (isProperties(parts[0]) ? h(name, ...parts) : h(name, null, ...parts)),
});

/** A sentence in which backquotes mark commands. */
export const prose = (text) => text.split('`').map((part, i) => (i % 2 ? tags.code(part) : part));
