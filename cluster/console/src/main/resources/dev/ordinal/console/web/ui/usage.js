// What each share has used, with one column for each day.
import { useState } from 'preact/hooks';
import { NONE, duration, number } from '../core/format.js';
import { h, tags } from '../core/html.js';
import { useView } from '../core/view.js';
import { card, segments } from './parts.js';
import { Empty, loaded } from './states.js';
import { table } from './table.js';

const { div, span } = tags;

const DAY_MILLIS = 86_400_000;
const SPANS = [[7, 'Week'], [30, 'Month'], [365, 'Year']];
const RESOURCES = [['cpu', 'CPU'], ['memory', 'Memory'], ['gpu', 'GPU']];
const UNITS = { cpu: 'CPU hours', memory: 'GiB hours', gpu: 'GPU hours' };
const scale = new Intl.NumberFormat(undefined, { notation: 'compact', maximumSignificantDigits: 2 });
const date = new Intl.DateTimeFormat(undefined, { month: 'short', day: 'numeric', timeZone: 'UTC' });

/** All shares have the same scale, so that their columns compare. The narrow column is the measured use. */
function plotter(report, days, resource) {
  const used = (line) => line.measured[resource]?.used;
  const highest = report.days.reduce((most, line) => Math.max(most, line.hours[resource], used(line) ?? 0), 0) || 1;
  const first = Date.parse(report.since);
  const column = (line, hours, tone, width) => span({
    class: tone,
    title: `${line.day}: ${number(line.hours[resource])} asked, ${number(used(line))} used`,
    style: {
      left: `${(100 * (Date.parse(line.day) - first)) / DAY_MILLIS / days}%`,
      width: `${width / days}%`,
      height: `${100 * (hours / highest)}%`,
    },
  });
  const columns = (line) => [column(line, line.hours[resource], 'busy', 85), column(line, used(line) ?? 0, 'good', 45)];
  return ({ share }) => div({ class: 'plot', role: 'img', 'aria-label': `${UNITS[resource]} of ${share} by day` },
    div({ class: 'axis upright' }, span(`${scale.format(highest)} h`), span('0')),
    div({ class: 'days' }, report.days.filter((line) => line.share === share).flatMap(columns)),
    div({ class: 'axis level' }, span(date.format(first)), span(date.format(first + (days - 1) * DAY_MILLIS))));
}

const usedOfAsked = (hours) => (hours ? `${number(hours.used)} of ${number(hours.asked)}` : NONE);

export function Usage({ cluster }) {
  const [days, setDays] = useState(30);
  const [resource, setResource] = useState('cpu');
  const view = useView('past-use', { cluster, days }, 'never');
  const tools = [segments('Resource', RESOURCES, resource, setResource), segments('Time', SPANS, days, setDays)];
  const about = view.data && `By day in UTC, since ${view.data.since}. The narrow columns show what the measured tasks have really used.`;
  return card({ title: 'Past use', about, tools, flush: true }, loaded(view, (report) => (report.shares.length === 0
    ? h(Empty, { title: 'No task ran in this time' }, 'Choose a longer one.')
    : table('Past use', [
      ['Share', ({ share }) => span({ class: 'strong' }, share), 'text'],
      ['By day', plotter(report, days, resource), 'gauge'],
      [UNITS[resource], ({ hours }) => number(hours[resource]), 'number'],
      ['Used', ({ measured }) => usedOfAsked(measured[resource]), 'wide number'],
      ['Lost', ({ lostHours }) => number(lostHours[resource]), 'wide number'],
      ['Attempts', ({ attempts }) => number(attempts), 'wide number'],
      ['Mean wait', ({ attempts, waitSeconds }) => duration((1000 * waitSeconds) / Math.max(1, attempts)), 'wide number'],
    ], report.shares, ({ share }) => share))));
}
