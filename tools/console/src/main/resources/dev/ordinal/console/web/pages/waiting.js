// The calls that wait at the store's placer, in the order in which they get capacity.
import { NONE, counted, duration, number } from '../core/format.js';
import { h, tags } from '../core/html.js';
import { useView } from '../core/view.js';
import { Heading, card, keyLink, search } from '../ui/parts.js';
import { Empty, loaded, notice } from '../ui/states.js';
import { pager, table } from '../ui/table.js';

const { div, span } = tags;

const task = ({ key, tasks }) =>
  [span({ class: 'mono' }, key), tasks > 1 && div({ class: 'note' }, `and ${counted(tasks - 1, 'more task')}`)];

const reserved = ({ reserved: pools, reservedCount }) => (reservedCount === 0 ? NONE : [
  pools.map((pool) => div(keyLink(pool))),
  reservedCount > pools.length && span({ class: 'note' }, `and ${number(reservedCount - pools.length)} more`),
]);

const columns = (calls) => [
  ['Turn', (call) => number(call.position), 'number'],
  ['Task', task, 'text'],
  ['Priority', (call) => number(call.priority), 'number wide'],
  ['Waits for', (call) => call.lacks, 'text'],
  ['Has reserved', reserved, 'text'],
  ['Waited', (call) => duration(call.waitedMillis), 'number wide'],
  ['Gives up in', (call) => duration(call.remainingMillis), 'number wide'],
  ...(calls.some((call) => call.caller) ? [['Caller', (call) => call.caller ?? NONE, 'text wide']] : []),
];

function list({ total, calls }, prefix) {
  if (total === 0) {
    return prefix
      ? h(Empty, { title: 'No waiting task has this prefix' }, 'Shorten it.')
      : h(Empty, { title: 'Nobody waits' }, 'A call appears here while it waits for capacity, as `./ordinal place` can.');
  }
  return [table('Waiting calls', columns(calls.items), calls.items), pager(calls, undefined, total)];
}

export function WaitingPage({ params }) {
  const { at, prefix, offset } = params;
  const view = useView('waiting', { prefix, offset }, 'beat');
  const title = view.data?.total ? counted(view.data.total, 'call waits', 'calls wait') : 'Calls';
  return [
    h(Heading, { title: 'Waiting', about: 'Calls to the placer get capacity by priority, and then by arrival.' }),
    at && notice('warn', 'This page shows the present', 'Waiting commits nothing, so the store has no history of it.'),
    card({ title, tools: search('prefix', 'Prefix of the task', params), flush: true }, loaded(view, (data) => list(data, prefix))),
  ];
}
