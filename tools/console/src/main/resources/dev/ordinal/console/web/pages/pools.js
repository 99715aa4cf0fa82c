// Resource pools, and the rows that hold one.
import { exact } from '../core/format.js';
import { h, tags } from '../core/html.js';
import { useView } from '../core/view.js';
import { prefixField } from './data.js';
import { dimensions } from '../ui/content.js';
import { Heading, badge, card, dataTabs, keyLink } from '../ui/parts.js';
import { Empty, loaded } from '../ui/states.js';
import { keyPager, table } from '../ui/table.js';
import { TimeBar } from '../ui/time-bar.js';

const { div, span } = tags;

const POOL_COLUMNS = [
  ['Pool', ({ key }) => keyLink(key), 'text'],
  ['Use', ({ pool }) => dimensions(pool), 'fill'],
  ['State', ({ pool }) => span({ class: 'badges' }, badge(pool.closed ? 'CLOSED' : 'OPEN'), pool.overcommitted && badge('OVERCOMMITTED'))],
  ['Allocations', ({ pool }) => exact(pool.allocations), 'number wide'],
];

const HOLDER_COLUMNS = [
  ['Row', ({ key }) => keyLink(key), 'text'],
  ['Amounts', ({ amounts }) => amounts.map((each) => div({ class: 'mono' }, each || '0')), 'fill'],
];

const noPools = (next) => (next
  ? h(Empty, { title: 'No pool among the keys of this page' }, 'Type the prefix of your pools, or go to the next page.')
  : h(Empty, { title: 'No pools found' }, 'Shorten the prefix, or create a pool with `./ordinal txn`.'));

export function Holders({ pool, first }) {
  const view = useView('holders', { key: pool, first }, 'commit');
  return card({ title: 'Allocations', about: 'The rows that hold a part of this pool', flush: true },
    loaded(view, ({ items, next }) => [
      items.length > 0
        ? table('Allocations', HOLDER_COLUMNS, items, (item) => item.key)
        : h(Empty, { title: 'No rows to show' }, 'Only rows that you may read are listed.'),
      keyPager(first, next),
    ]));
}

export function PoolsPage({ params, pulse }) {
  const { at, prefix = '', first } = params;
  const view = useView('pools', { at, prefix, first }, 'commit', { isCostly: !prefix });
  return [
    h(Heading, { title: 'Pools', about: 'The use and capacity of resource pools. Open one to see its allocations.' }, dataTabs('/pools')),
    h(TimeBar, { params, pulse }),
    card({ tools: prefixField(prefix), flush: true }, loaded(view, ({ items, next }) => [
      items.length > 0 ? table('Pools', POOL_COLUMNS, items, (item) => item.key) : noPools(next),
      keyPager(first, next),
    ])),
  ];
}
