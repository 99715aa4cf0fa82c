// What a key holds, and who wrote it.
import { NONE, bytes, exact } from '../core/format.js';
import { tags } from '../core/html.js';
import { link } from '../core/route.js';
import { bar } from './parts.js';
import { allocation, poolState, poolUse } from './pool.js';

const { a, div, span, strong } = tags;

/** A bound this far out stands for no bound. */
const UNBOUNDED = 2 ** 62;

export function counter({ text, bounds: { low, high } }) {
  const range = Number(high) - Number(low);
  const isBounded = Number(high) < UNBOUNDED && Number(low) > -UNBOUNDED;
  const bound = (value) => (Math.abs(Number(value)) < UNBOUNDED ? exact(value) : `${Number(value) < 0 ? '−' : ''}∞`);
  return div({ class: 'counter' }, strong(exact(text)),
    isBounded && bar([['busy', Number(text) - Number(low)]], range),
    span({ class: 'note' }, `${bound(low)} to ${bound(high)}`));
}

export function briefContent(content) {
  if (content.form === 'POOL') return div(poolUse(content.pool), span({ class: 'note' }, poolState(content.pool)));
  if (content.allocations.length === 0) return briefValue(content);
  return div(briefValue(content), div({ class: 'note' }, content.allocations.map(allocation)));
}

function briefValue(content) {
  if (content.form === 'COUNTER') return counter(content);
  if (content.form === 'HIDDEN') return span({ class: 'note' }, `Hidden, ${bytes(content.bytes)}`);
  return content.text ? span({ class: 'mono clip' }, content.text.replaceAll('\n', ' ↵ ')) : span({ class: 'note' }, 'Empty');
}

export const orderLink = (order) =>
  a({ class: 'mono', href: link('/transaction', { order }) }, `#${order}`);

/** The caller, or else the scheduler that the transaction names, or else the session, which several may share. */
export function author({ caller, session, labels: { scheduler } }) {
  if (caller) return caller;
  if (scheduler) return span({ class: 'note' }, scheduler);
  return span({ class: 'note' }, session === '0' ? NONE : `session ${session}`);
}

export const labels = (by) =>
  span({ class: 'badges' }, Object.entries(by.labels).map(([name, value]) =>
    a({ class: 'label', href: link('/journal', { label: `${name}=${value}` }) }, `${name}=${value}`)));
