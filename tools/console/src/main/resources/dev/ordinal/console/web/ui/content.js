// What a key holds, and who wrote it.
import { NONE, bytes, exact } from '../core/format.js';
import { tags } from '../core/html.js';
import { link } from '../core/route.js';
import { bar, keyLink } from './parts.js';

const { a, div, span, strong } = tags;

/** A bound this far out stands for no bound. */
const UNBOUNDED = 2 ** 62;

export function counter({ text, low, high }) {
  const range = Number(high) - Number(low);
  const isBounded = Number(high) < UNBOUNDED && Number(low) > -UNBOUNDED;
  const bound = (value) => (Math.abs(Number(value)) < UNBOUNDED ? exact(value) : `${Number(value) < 0 ? '−' : ''}∞`);
  return div({ class: 'counter' }, strong(exact(text)),
    isBounded && bar([['busy', Number(text) - Number(low)]], range),
    span({ class: 'note' }, `${bound(low)} to ${bound(high)}`));
}

export const poolState = ({ allocations, closed, overcommitted }) =>
  `${exact(allocations)} ${Number(allocations) === 1 ? 'allocation' : 'allocations'}${closed ? ', closed' : ''}${overcommitted ? ', overcommitted' : ''}`;

export const dimensions = (pool) =>
  div({ class: 'dimensions' }, pool.dimensions.flatMap(({ name, used, capacity }) => [
    span({ class: 'mono' }, name),
    BigInt(used) > BigInt(capacity) ? bar([['bad', 1]], 1) : bar([['busy', Number(used)]], Number(capacity)),
    span({ class: 'note' }, `${exact(used)} of ${exact(capacity)}`)]));

export const allocation = ({ pool, amounts }) => div(span({ class: 'mono' }, amounts || '0'), ' of ', keyLink(pool));

export function briefContent(content) {
  if (content.form === 'POOL') return div(dimensions(content.pool), span({ class: 'note' }, `Pool, ${poolState(content.pool)}`));
  if (content.allocations.length === 0) return briefValue(content);
  return div(briefValue(content), div({ class: 'note' }, content.allocations.map(allocation)));
}

function briefValue(content) {
  if (content.form === 'COUNTER') return counter(content);
  if (content.form === 'HIDDEN') return span({ class: 'note' }, `Hidden, ${bytes(content.bytes)}`);
  return content.text ? span({ class: 'mono clip' }, content.text) : span({ class: 'note' }, 'Empty');
}

export const orderLink = (order) =>
  a({ class: 'mono', href: link('/transaction', { order }) }, `#${order}`);

/** The caller, or else the session. */
export function author({ caller, session }) {
  if (caller) return caller;
  return span({ class: 'note' }, session === '0' ? NONE : `session ${session}`);
}

export const labels = (by) =>
  span({ class: 'badges' }, Object.entries(by.labels).map(([name, value]) =>
    a({ class: 'label', href: link('/journal', { label: `${name}=${value}` }) }, `${name}=${value}`)));
