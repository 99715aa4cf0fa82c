// A figure over time, drawn by uPlot.
import { useEffect, useRef, useState } from 'preact/hooks';
import UPlot from 'uplot';
import { number, timeOfDay } from '../core/format.js';
import { tags } from '../core/html.js';
import { colour, useTheme } from '../core/theme.js';
import { figure } from './parts.js';
import { useWidth } from './width.js';

const { div, small } = tags;

const HEIGHT = 132;
const SECONDS_MIN = 60;
const minutes = new Intl.DateTimeFormat(undefined, { timeStyle: 'short' });

function options(width, tone, onCursor) {
  const axis = { stroke: colour('text-soft'), font: `11px ${colour('font')}`, ticks: { show: false } };
  return {
    width,
    height: HEIGHT,
    padding: [8, 4, 0, 0],
    legend: { show: false },
    cursor: { y: false, drag: { x: false } },
    hooks: { setCursor: [(plot) => onCursor(plot.cursor.idx)] },
    scales: {
      x: { range: (_, first, last) => [Math.min(first, last - SECONDS_MIN), last] },
      y: { range: (_, __, highest) => [0, Math.max(1, 1.15 * highest)] },
    },
    axes: [
      { ...axis, size: 22, space: 70, incrs: [60, 120, 300], grid: { show: false },
        values: (_, ticks) => ticks.map((seconds) => minutes.format(1000 * seconds)) },
      { ...axis, size: 44, space: 28, grid: { stroke: colour('line'), width: 1 }, values: (_, ticks) => ticks.map(number) },
    ],
    series: [{}, { stroke: colour(tone), fill: `${colour(tone)}22`, width: 1.5, points: { show: false } }],
  };
}

/** Shows `field` of `rates`: the value under the pointer, or else the latest. */
export function RateChart({ name, unit, rates, field, tone }) {
  const box = useRef();
  const plot = useRef();
  const width = useWidth(box);
  const theme = useTheme();
  const [pointed, setPointed] = useState();
  const series = [rates.map((each) => each.millis / 1000), rates.map((each) => each[field] ?? null)];
  useEffect(() => {
    if (width === 0) return undefined;
    plot.current = new UPlot(options(width, tone, setPointed), series, box.current);
    return () => plot.current.destroy();
  }, [width, theme]);
  useEffect(() => plot.current?.setData(series), [rates]);
  const shown = rates[pointed] ?? rates.findLast((each) => each[field] != null);
  const isLatest = !shown || shown === rates.at(-1);
  return figure(isLatest ? name : `${name} at ${timeOfDay(shown.millis)}`, [number(shown?.[field]), small(unit)], null,
    div({ ref: box, class: 'chart', role: 'img', 'aria-label': `${name} in the last minutes` }));
}
