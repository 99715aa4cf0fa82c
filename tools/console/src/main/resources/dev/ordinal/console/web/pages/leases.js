import { NONE, duration, exact, number, shortIds } from '../core/format.js';
import { h, tags } from '../core/html.js';
import { useView } from '../core/view.js';
import { Heading, bar, card, dataTabs, keyLink } from '../ui/parts.js';
import { Empty, loaded } from '../ui/states.js';
import { pager, table } from '../ui/table.js';

const { div, span } = tags;

/** The first lines of `count`. */
const some = (lines, count) => (count === 0 ? NONE : [
  lines.map((line) => div(line)),
  count > lines.length && span({ class: 'note' }, `and ${number(count - lines.length)} more`),
]);

const LEASE = ['Lease', (lease) => span({ class: 'mono' }, lease.id), 'wide'];

const ENDS = ['Ends in', ({ remainingMillis, ttlMillis }) =>
  div({ class: 'meter' }, span(duration(remainingMillis)), span({ class: 'note' }, `of ${duration(ttlMillis)}`),
    bar([['busy', remainingMillis]], ttlMillis)), 'gauge'];

const COLUMNS = [
  LEASE,
  ENDS,
  ['Keys', (lease) => some(lease.keys.map((key) => keyLink(key, shortIds(key))), lease.keyCount), 'text'],
  ['Claims', (lease) => some(lease.claims.map((claim) => [exact(claim.amount), ' on ', keyLink(claim.counter)]), lease.claimCount), 'text'],
];

/** The leases that hold a part of a counter. */
export function Claims({ counter, offset }) {
  const view = useView('leases', { counter, offset }, 'beat');
  const columns = [LEASE, ['Amount', (lease) => exact(lease.claims[0].amount), 'number'], ENDS];
  return card({ title: 'Claims', about: 'Each is taken back when its lease ends.', flush: true }, loaded(view, (leases) => [
    leases.items.length > 0
      ? table('Claims', columns, leases.items, (lease) => lease.id)
      : h(Empty, { title: 'No claims' }, 'No lease holds a part of it.'),
    pager(leases),
  ]));
}

export function LeasesPage({ params }) {
  const view = useView('leases', { offset: params.offset }, 'beat');
  return [
    h(Heading, { title: 'Leases', about: 'When a lease ends, its keys are deleted and its claims are taken back.' }, dataTabs('/leases')),
    card({ flush: true }, loaded(view, (leases) => (leases.total
      ? [table('Leases', COLUMNS, leases.items, (lease) => lease.id), pager(leases)]
      : h(Empty, { title: 'No leases' }, 'Locks, elections and the connections of agents use them.')))),
  ];
}
