// Resource pools, and the rows that hold one.
import { NONE, exact } from '../core/format.js';
import { h, tags } from '../core/html.js';
import { useView } from '../core/view.js';
import { prefixField } from './data.js';
import { Heading, badge, card, dataTabs, keyLink } from '../ui/parts.js';
import { amountsOf, claimedBy, ending, poolBadges, poolState, poolUse } from '../ui/pool.js';
import { Empty, loaded } from '../ui/states.js';
import { keyPager, table } from '../ui/table.js';
import { TimeBar } from '../ui/time-bar.js';

const { div } = tags;

const POOL_COLUMNS = [
  ['Pool', ({ key }) => keyLink(key), 'text'],
  ['Use', ({ pool, claimants }) => [poolUse(pool), claimedBy(pool, claimants)], 'fill wraps'],
  ['State', ({ pool }) => poolBadges(pool)],
  ['Allocations', ({ pool }) => (pool.name ? NONE : exact(pool.allocations)), 'number wide'],
];

const holding = (held) => (held.kind === 'NAME'
  ? div('The name')
  : div(amountsOf(held), held.kind === 'RESERVATION' && [' ', badge('RESERVED')]));

const HOLDER_COLUMNS = [
  ['Row', ({ key }) => keyLink(key), 'text'],
  ['Holds', ({ allocations }) => allocations.map(holding), 'text'],
  ['Ends', ({ lifetime }) => ending(lifetime), 'text'],
];

const noPools = (next) => (next
  ? h(Empty, { title: 'No pool among the keys read so far' }, 'Type the prefix of your pools, or go to the next page.')
  : h(Empty, { title: 'No pools found' }, 'Shorten the prefix, or create a pool with `./ordinal txn`.'));

const noHolders = (next) => (next
  ? h(Empty, { title: 'None among the rows read so far' }, 'For an earlier moment, the console searches all rows. Go to the next page.')
  : h(Empty, { title: 'No rows to show' }, 'Only rows that you may read are listed.'));

/** The cards of a pool or a name on the page of its key. */
export function PoolCards({ name, pool, at, first }) {
  const view = useView('holders', { key: name, at, first }, 'beat');
  const summary = pool.name
    ? { title: 'Exclusive name', about: 'No other row can take it while one holds it.' }
    : { title: 'Resource pool', about: poolState(pool) };
  return [
    card(summary, poolUse(pool), claimedBy(pool, view.data?.claimants)),
    pool.allocations > 0 && card({ title: 'Allocations', about: 'The rows that hold or reserve it', flush: true },
      loaded(view, ({ items, next }) => [
        items.length > 0 ? table('Allocations', HOLDER_COLUMNS, items, (item) => item.key) : noHolders(next),
        keyPager(first, next),
      ])),
  ];
}

export function PoolsPage({ params, pulse }) {
  const { at, prefix = '', first } = params;
  const view = useView('pools', { at, prefix, first }, 'beat');
  return [
    h(Heading, { title: 'Pools', about: 'The use and capacity of resource pools. Open one to see its allocations.' }, dataTabs('/pools')),
    h(TimeBar, { params, pulse }),
    card({ tools: prefixField(prefix), flush: true }, loaded(view, ({ items, next }) => [
      items.length > 0 ? table('Pools', POOL_COLUMNS, items, (item) => item.key) : noPools(next),
      keyPager(first, next),
    ])),
  ];
}
