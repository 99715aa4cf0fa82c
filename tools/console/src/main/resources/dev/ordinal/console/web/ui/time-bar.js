// Chooses the moment that a page shows (`at`), and an earlier one to compare it with (`since`).
import { useState } from 'preact/hooks';
import { get } from '../core/api.js';
import { number, orderIn, time } from '../core/format.js';
import { h, tags } from '../core/html.js';
import { change } from '../core/route.js';
import { useView } from '../core/view.js';

const { button, div, form, input, output, span, strong } = tags;

/** How far back a comparison begins, as a part of the retained history. */
const FIRST_COMPARISON = 0.25;

function Past({ order, isFuture }) {
  const { data } = useView('moment', { at: order });
  const otherwise = isFuture ? 'Not reached' : 'Earlier';
  return [strong(data?.time ? time(data.time) : otherwise), span(`order ID ${number(order)}`)];
}

function slider(name, order, { oldest, latest }, move) {
  const value = order ?? latest.order;
  return [
    input({
      type: 'range',
      'aria-label': name,
      'aria-valuetext': order == null ? 'now' : `order ID ${order}`,
      min: oldest.order,
      max: latest.order,
      value,
      onInput: (event) => move(Number(event.target.value)),
    }),
    output({ 'aria-live': 'off' },
      order == null ? [strong('Now'), span(`order ID ${number(value)}`)] : h(Past, { order, isFuture: order > latest.order })),
  ];
}

function TimeForm({ onDone }) {
  const [problem, setProblem] = useState();
  const go = async (event) => {
    event.preventDefault();
    try {
      const millis = new Date(event.target.elements.time.value).getTime();
      change({ at: String((await get('moment', { time: millis })).order) });
      onDone();
    } catch (failure) {
      setProblem(failure.message);
    }
  };
  const now = new Date(Date.now() - 60_000 * new Date().getTimezoneOffset()).toISOString().slice(0, 19);
  const [first] = useState(now);
  return form({ class: 'time-form', onSubmit: go },
    input({ type: 'datetime-local', name: 'time', step: 1, required: true, defaultValue: first, 'aria-label': 'Local time' }),
    button('Show this time'),
    problem && span({ role: 'alert' }, problem));
}

function momentNote(oldest, order, explain) {
  const text = order < oldest.order ? `The store retains only the moments from order ID ${number(oldest.order)} on.` : explain?.(order);
  return text && span({ class: 'note' }, text);
}

/**
 * `compares` offers the second moment. A page may add a `tool`, a `panel`, and a note on the earliest
 * shown moment, which `explain(order)` returns.
 */
export function TimeBar({ params, pulse, compares, tool, panel, explain }) {
  const [asksTime, setAsksTime] = useState(false);
  const { oldest, latest } = pulse;
  if (!oldest) return null;
  const at = orderIn(params.at);
  const since = compares ? orderIn(params.since) : null;
  const earlier = Math.floor((at ?? latest.order) - FIRST_COMPARISON * ((at ?? latest.order) - oldest.order));
  return div({ class: at == null ? 'time-bar' : 'time-bar past', role: 'group', 'aria-label': 'Moment' },
    button({ class: 'live', 'aria-pressed': String(at == null), onClick: () => change({ at: null }) }, 'Live'),
    slider('Moment to show', at, pulse, (order) => change({ at: order < latest.order ? String(order) : null })),
    div({ class: 'tools' },
      button({ class: 'quiet', 'aria-expanded': String(asksTime), onClick: () => setAsksTime(!asksTime) }, 'Go to time'),
      tool,
      compares && button({
        'aria-pressed': String(since != null),
        onClick: () => change({ since: since == null ? String(earlier) : null }),
      }, 'Compare')),
    since != null && [
      span({ class: 'since' }, 'Since'),
      slider('Moment to compare with', since, pulse, (order) => change({ since: String(order) })),
    ],
    momentNote(oldest, Math.min(at ?? Infinity, since ?? Infinity), explain),
    panel,
    asksTime && h(TimeForm, { onDone: () => setAsksTime(false) }));
}
