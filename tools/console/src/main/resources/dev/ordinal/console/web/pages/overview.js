import { extras } from '../core/extras.js';
import { NONE, bytes, duration, number } from '../core/format.js';
import { h, prose, tags } from '../core/html.js';
import { useView } from '../core/view.js';
import { RateChart } from '../ui/chart.js';
import { Heading, badge, bar, card, figure } from '../ui/parts.js';
import { loaded, notice } from '../ui/states.js';
import { table } from '../ui/table.js';

const { div, small, span, strong } = tags;

const ifUp = (cell) => (replica) => (replica.role === 'DOWN' ? NONE : cell(replica));

const REPLICAS = [
  ['Replica', (replica) => strong(replica.node || '?')],
  ['Role', (replica) => badge(replica.role)],
  ['Address', (replica) => span({ class: 'mono' }, replica.address)],
  ['Order ID', ifUp((replica) => number(replica.order)), 'number'],
  ['Memory', ifUp((replica) => bytes(replica.residentBytes)), 'number wide'],
  ['Free disk', ifUp((replica) => bytes(replica.diskFreeBytes)), 'number wide'],
  ['Up for', ifUp((replica) => duration(replica.uptimeMillis)), 'number wide'],
];

function troubleList({ troubles, replicas }) {
  if (troubles.length === 0) {
    return notice('good', 'Everything works', `The store has a leader, and ${replicas.length === 1
      ? 'its replica answers' : `all ${replicas.length} replicas answer`}.`);
  }
  return troubles.map(({ severity, title, advice, page }) =>
    notice(severity === 'CRITICAL' ? 'bad' : 'warn', title, prose(advice), page && `#${page}`));
}

function disk(space) {
  if (!space) return figure('Disk', NONE, 'No replica has reported it');
  const tone = { OK: 'busy', NEARLY_FULL: 'warn' }[space.level] ?? 'bad';
  return figure('Disk', [bytes(space.usedBytes), small(`of ${bytes(space.quotaBytes)} quota`)], null,
    bar([[tone, space.usedBytes]], space.quotaBytes));
}

function lastBackup(backup) {
  if (!backup) return figure('Last backup', 'Unknown', 'No replica has reported it');
  const { ageMillis, current } = backup;
  const age = ageMillis == null ? 'None' : [duration(ageMillis), small('ago')];
  if (!current) return figure('Last backup', ageMillis == null ? 'Unknown' : age, 'No replica answers now');
  return figure('Last backup', age, ageMillis == null ? prose('See `ordinal backup`') : 'As the store recorded it');
}

function history({ oldest, latest }) {
  if (!oldest) return figure('History', NONE, 'No replica has reported it');
  return figure('History', [number(latest.order - oldest.order), small('transactions')],
    oldest.time ? `Reaches back ${duration(latest.time - oldest.time)}` : 'Since the first one');
}

function figures({ replicas, space, backup }, pulse) {
  const up = replicas.filter((replica) => replica.role !== 'DOWN').length;
  return div({ class: 'grid four' },
    figure('Store replicas', [up, small(`of ${replicas.length} up`)], pulse.leader ? `Replica ${pulse.leader} leads` : 'No leader'),
    history(pulse),
    disk(space),
    lastBackup(backup));
}

export function OverviewPage({ pulse }) {
  const view = useView('overview', {}, 'beat');
  return [
    h(Heading, { title: 'Overview', about: 'The health of the store, and of what runs on it.' }),
    loaded(view, (overview) => [
      div({ class: 'stack tight', role: 'status' }, troubleList(overview)),
      extras.overviewCard(overview),
      figures(overview, pulse),
      div({ class: 'grid three' },
        h(RateChart, { name: 'Commits', unit: 'a second', rates: overview.rates, field: 'commits', tone: 'busy' }),
        h(RateChart, { name: 'Commit latency', unit: 'ms', rates: overview.rates, field: 'latencyMillis', tone: 'good' }),
        h(RateChart, { name: 'Refusals', unit: 'a second', rates: overview.rates, field: 'refusals', tone: 'warn' })),
      card({ title: 'Store replicas', flush: true }, table('Replicas', REPLICAS, overview.replicas)),
    ]),
  ];
}
