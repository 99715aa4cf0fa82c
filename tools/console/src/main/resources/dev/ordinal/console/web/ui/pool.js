// The parts that show a resource pool, an exclusive name, and what a row holds of them.
import { NONE, duration, exact } from '../core/format.js';
import { tags } from '../core/html.js';
import { badge, bar, keyLink } from './parts.js';

const { div, span } = tags;

export function poolState({ name, allocations, closed, reserved, overcommitted }) {
  if (name) return 'Exclusive name';
  const count = `${exact(allocations)} ${allocations === 1 ? 'allocation' : 'allocations'}`;
  return [count, reserved && 'reserved', closed && 'closed', overcommitted && 'overcommitted'].filter(Boolean).join(', ');
}

export function poolBadges({ name, closed, reserved, overcommitted }) {
  const states = [closed && 'CLOSED', reserved && 'RESERVED', overcommitted && 'OVERCOMMITTED', name && 'NAME'].filter(Boolean);
  return span({ class: 'badges' }, (states.length > 0 ? states : ['OPEN']).map(badge));
}

/** A reservation may exceed what is left, so the bar shows the part of it that has become free. */
export const useBar = (used, reserved, total) =>
  (used > total ? bar([['bad', 1]], 1) : bar([['busy', used], ['reserved', Math.min(reserved, total - used)]], total));

function dimension({ name, used, reserved, free, capacity }) {
  const figures = [
    capacity == null ? `${exact(used)} in use` : `${exact(used)} of ${exact(capacity)}`,
    reserved !== '0' && `${exact(reserved)} reserved`,
    capacity == null ? 'no limit' : `${exact(free)} free`,
  ];
  return [
    span({ class: 'mono' }, name),
    capacity == null ? span() : useBar(Number(used), Number(reserved), Number(capacity)),
    span({ class: 'note' }, figures.filter(Boolean).join(' · ')),
  ];
}

/** Its dimensions and its labels. */
export function poolUse({ dimensions, labels }) {
  const pairs = Object.entries(labels).map(([name, value]) => `${name}=${value}`);
  return [
    dimensions.length > 0 && div({ class: 'dimensions' }, dimensions.flatMap(dimension)),
    pairs.length > 0 && div({ class: 'pool-labels' }, pairs.map((pair) => span({ class: 'label', title: pair }, pair))),
  ];
}

/** Who reserves a pool or holds a name, as far as the `rows` are known. */
export const claimedBy = (pool, rows = []) => rows.length > 0
  && div({ class: 'claimed' }, pool.name ? 'Name, held by ' : 'Reserved by ', rows.map((row, i) => [i > 0 && ', ', keyLink(row)]));

export const amountsOf = ({ amounts }) => span({ class: 'mono' }, amounts || '0');

export function allocation(held) {
  if (held.kind === 'NAME') return div('The exclusive name ', keyLink(held.pool));
  return div(held.kind === 'RESERVATION' && 'A reservation of ', amountsOf(held), ' of ', keyLink(held.pool));
}

/** When a row ends. */
export function ending(lifetime) {
  if (!lifetime) return NONE;
  const { leased, remainingMillis } = lifetime;
  const cause = leased ? 'lease' : 'time to live';
  return remainingMillis == null ? `With its ${cause}` : `In ${duration(remainingMillis)} (${cause})`;
}
