import { NONE, number, shortId, time } from '../core/format.js';
import { h, prose, tags } from '../core/html.js';
import { link } from '../core/route.js';
import { useView } from '../core/view.js';
import { Heading, bar, card } from '../ui/parts.js';
import { Empty, loaded, notice } from '../ui/states.js';
import { table } from '../ui/table.js';
import { ClusterTime } from '../ui/cluster-time.js';
import { Usage } from '../ui/usage.js';

const { a, div, span } = tags;

/** The server's value for a missing ceiling. */
const NO_LIMIT = 1e15;

const RESOURCES = [
  { field: 'cpu', title: 'CPU', unit: 'units', divisor: 1 },
  { field: 'memory', title: 'Memory', unit: 'MiB', divisor: 1 },
  { field: 'gpuMilli', title: 'GPUs', unit: 'GPUs', divisor: 1000 },
];

function resourceCard({ field, title, unit, divisor }, { capacity, shares }) {
  const amount = (resources) => number(resources[field] / divisor);
  const use = ({ used, borrowed }) =>
    div({ class: 'meter' }, span(amount(used)),
      bar([['good', used[field] - borrowed[field]], ['warn', borrowed[field]]], capacity[field]));
  return card({ title, about: `The cluster has ${amount(capacity)} ${unit}.`, flush: true }, table(title, [
    ['Share', ({ name }) => span({ class: 'strong' }, name), 'text'],
    ['Used', use, 'gauge'],
    ['Guarantee', ({ guarantee }) => amount(guarantee), 'number'],
    ['Borrowed', ({ borrowed }) => amount(borrowed), 'number'],
    ['Ceiling', ({ ceiling }) => (ceiling[field] < NO_LIMIT ? amount(ceiling) : NONE), 'wide number'],
  ], shares, ({ name }) => name));
}

const party = ({ group, share, precedence }) =>
  [group, div({ class: 'note' }, `share ${share}, precedence ${precedence}`)];

const PREEMPTIONS = [
  ['Task', ({ task }) => a({ class: 'mono', href: link('/task', { id: task }) }, shortId(task))],
  ['Victim', party, 'text'],
  ['Preempted by', ({ by }) => party(by), 'text'],
  ['Time', ({ at }) => time(at), 'wide number'],
];

const preemptionCard = ({ preemption, preemptions }) =>
  card({ title: 'Latest preemptions', about: `Preemption across schedulers is ${preemption ? 'on' : 'off'}.`, flush: true },
    preemptions.length > 0
      ? table('Preemptions', PREEMPTIONS, preemptions, ({ task }) => task)
      : h(Empty, { title: 'No task was preempted' }, 'A victim is listed until its stopped task is archived.'));

export function SharesPage({ cluster, params, pulse }) {
  const view = useView('shares', { cluster, at: params.at });
  return [
    h(Heading, { title: 'Shares', about: `Who uses the cluster “${cluster}”. Use above a guarantee is borrowed.` }),
    h(ClusterTime, { cluster, params, pulse }),
    loaded(view, (report) => [
      !report.supported && notice('warn', 'A manager is too old', prose('`./ordinal cluster versions` names it.')),
      report.paused.map((name) =>
        notice('warn', `The scheduler ${name} is paused`, prose(`Resume it with \`./ordinal cluster resume ${name}\`.`))),
      report.shares.length > 0
        ? RESOURCES.filter(({ field }) => field === 'cpu' || report.capacity[field] > 0).map((each) => resourceCard(each, report))
        : card({ flush: true }, h(Empty, { title: 'No share has a task or a quota' }, 'Set one with `./ordinal cluster quota`.')),
      preemptionCard(report),
    ]),
    !params.at && h(Usage, { cluster }),
  ];
}
