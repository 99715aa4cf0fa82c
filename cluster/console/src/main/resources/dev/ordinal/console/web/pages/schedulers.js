// Who is in whose way: the attempts of schedulers, their conflicts, and who won them.
import { NONE, counted, number, percent, shortIds, words } from '../core/format.js';
import { h, tags } from '../core/html.js';
import { useView } from '../core/view.js';
import { Heading, bar, card, figure, keyLink } from '../ui/parts.js';
import { Empty, loaded } from '../ui/states.js';
import { table } from '../ui/table.js';

const { div, span, strong } = tags;

const KINDS = {
  ROOM: 'Capacity was taken',
  PORT: 'Port was taken',
  AGENT: 'Agent disconnected',
  INSTANCE: 'Instance changed',
  TASKS: 'Tasks changed',
  STARTED: 'Already started',
  AGE: 'View too old',
};

const kindName = (kind) => KINDS[kind] ?? words(kind);
const sum = (numbers) => numbers.reduce((total, each) => total + each, 0);
const conflictsOf = (scheduler) => sum(Object.values(scheduler.conflicts));

const outcomes = (scheduler, most) =>
  div({ class: 'meter' },
    span(`${number(scheduler.placed)} placed`),
    span({ class: 'note' }, counted(conflictsOf(scheduler), 'conflict')),
    bar([['good', scheduler.placed], ['warn', conflictsOf(scheduler)]], most));

const columns = (most) => [
  ['Scheduler', ({ name, copies }) => [strong(name), copies > 1 && span({ class: 'note' }, ` × ${copies}`)], 'text'],
  ['Attempts', (scheduler) => number(scheduler.attempts), 'number wide'],
  ['Outcome', (scheduler) => outcomes(scheduler, most), 'gauge long'],
  ['Conflict rate', (scheduler) => (scheduler.attempts ? percent(conflictsOf(scheduler) / scheduler.attempts) : NONE), 'number'],
];

/** Bars of `[label, count]`, the longest first. */
function ranking(rows, tone) {
  const most = Math.max(...rows.map(([, count]) => count));
  return div({ class: 'stack tight' }, rows.map(([label, count]) =>
    div({ class: 'meter' }, span(label), span({ class: 'note' }, number(count)), bar([[tone, count]], most))));
}

function kinds(schedulers) {
  const all = schedulers.flatMap((scheduler) => Object.entries(scheduler.conflicts));
  return [...Map.groupBy(all, ([kind]) => kindName(kind))]
    .map(([name, entries]) => [name, sum(entries.map(([, count]) => count))])
    .toSorted(([, one], [, other]) => other - one);
}

const duel = ({ winner, loser, count }) =>
  [[strong(winner), span({ class: 'note' }, ' beat '), winner === loser ? 'itself or a copy' : loser], count];

function conflicts({ schedulers, sampled, duels, keys }) {
  const about = `In the last ${counted(sampled, 'conflict')}`;
  return div({ class: 'grid three' },
    card({ title: 'Who beat whom', about }, ranking(duels.map(duel), 'busy')),
    card({ title: 'Contested keys', about }, ranking(keys.map(({ key, count }) => [keyLink(key, shortIds(key)), count]), 'busy')),
    card({ title: 'Conflicts by kind', about: 'Since the schedulers started' }, ranking(kinds(schedulers), 'warn')));
}

function contention(data) {
  const { schedulers } = data;
  const attempts = sum(schedulers.map((each) => each.attempts));
  const lost = sum(schedulers.map(conflictsOf));
  return [
    div({ class: 'grid four' },
      figure('Schedulers', number(sum(schedulers.map((each) => each.copies))), 'Each plans on its own copy'),
      figure('Attempts', number(attempts), 'Tasks proposed to the store'),
      figure('Placed', number(sum(schedulers.map((each) => each.placed))), 'Accepted and committed'),
      figure('Conflicts', number(lost), `${percent(attempts ? lost / attempts : 0)} of attempts, planned again`)),
    lost > 0
      ? conflicts(data)
      : card({}, h(Empty, { title: 'No conflicts so far' },
        'When two schedulers want the same capacity, this page shows who won. `./ordinal demo --watch --qos` shows such a race.')),
    card({ flush: true }, table('Schedulers', columns(Math.max(...schedulers.map((each) => each.attempts))), schedulers)),
  ];
}

export function SchedulersPage() {
  const view = useView('schedulers', {}, 'beat');
  return [
    h(Heading, { title: 'Schedulers', about: 'They place tasks without locks. The store refuses whoever comes second.' }),
    loaded(view, (data) => (data.schedulers.length > 0
      ? contention(data)
      : card({}, h(Empty, { title: 'No scheduler runs' }, 'Start one with `./ordinal scheduler`.')))),
  ];
}
