// What each share has used, with one column for each day.
import { useState } from 'preact/hooks';
import { duration, number } from '../core/format.js';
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

/** All shares have the same scale, so that their columns compare. */
function plotter(report, days, resource) {
  const highest = report.days.reduce((most, line) => Math.max(most, line.hours[resource]), Number.MIN_VALUE);
  const column = ({ day, hours }) => span({
    class: 'busy',
    title: `${day}: ${number(hours[resource])}`,
    style: {
      left: `${(100 * (Date.parse(day) - Date.parse(report.since))) / DAY_MILLIS / days}%`,
      width: `${85 / days}%`,
      height: `${100 * (hours[resource] / highest)}%`,
    },
  });
  return ({ share }) => div({ class: 'days', role: 'img', 'aria-label': `${UNITS[resource]} of ${share} by day` },
    report.days.filter((line) => line.share === share).map(column));
}

export function Usage({ cluster }) {
  const [days, setDays] = useState(30);
  const [resource, setResource] = useState('cpu');
  const view = useView('past-use', { cluster, days }, 'never');
  const tools = [segments('Resource', RESOURCES, resource, setResource), segments('Time', SPANS, days, setDays)];
  const about = view.data && `By day in UTC, since ${view.data.since}.`;
  return card({ title: 'Past use', about, tools, flush: true }, loaded(view, (report) => (report.shares.length === 0
    ? h(Empty, { title: 'No task ran in this time' }, 'Choose a longer one.')
    : table('Past use', [
      ['Share', ({ share }) => span({ class: 'strong' }, share), 'text'],
      ['By day', plotter(report, days, resource), 'gauge'],
      [UNITS[resource], ({ hours }) => number(hours[resource]), 'number'],
      ['Lost', ({ lostHours }) => number(lostHours[resource]), 'wide number'],
      ['Attempts', ({ attempts }) => number(attempts), 'wide number'],
      ['Mean wait', ({ attempts, waitSeconds }) => duration((1000 * waitSeconds) / Math.max(1, attempts)), 'wide number'],
    ], report.shares, ({ share }) => share))));
}
