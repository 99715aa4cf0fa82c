// The small parts that all pages are made of.
import { useEffect } from 'preact/hooks';
import { percent, words } from '../core/format.js';
import { tags } from '../core/html.js';
import { change, link } from '../core/route.js';

const { a, button, dd, div, dl, dt, h1, h2, input, label, nav, option, p, section, select, span } = tags;

const TONES = {
  good: ['ACTIVE', 'RUNNING', 'STEADY', 'HEALTHY', 'COMPLETED', 'SUCCEEDED', 'ADDED', 'OPEN'],
  busy: ['PENDING', 'DEPLOYING', 'IN_PROGRESS', 'LEADER', 'CHANGED'],
  warn: ['DRAINING', 'QUARANTINED', 'STOPPING', 'DEGRADED', 'BLOCKED', 'CANDIDATE', 'WAITING', 'LATE', 'CLOSED'],
  bad: ['FAILED', 'CRASHING', 'DISCONNECTED', 'UNHEALTHY', 'DOWN', 'REMOVED', 'OVERCOMMITTED'],
  reserved: ['RESERVED'],
};

export const toneOf = (state) => Object.keys(TONES).find((tone) => TONES[tone].includes(state)) ?? 'plain';

export const badge = (state) => span({ class: `badge ${toneOf(state)}` }, words(state));

/** The top of a page. `parent` is the [name, link] of the page above it. */
export function Heading({ title, parent, state, about, children }) {
  useEffect(() => {
    document.title = `${title} · Ordinal`;
  }, [title]);
  return div({ class: 'heading' },
    div(
      parent && a({ class: 'parent', href: parent[1] }, parent[0]),
      div({ class: 'title' }, h1(title), state && badge(state)),
      about && p(about)),
    div({ class: 'tools' }, children));
}

export const card = ({ title, about, tools, flush }, ...content) =>
  section({ class: flush ? 'card flush' : 'card' },
    (title || tools) && div({ class: 'card-head' },
      title && div(h2(title), about && p(about)),
      tools && div({ class: 'tools' }, tools)),
    ...content);

/** One large figure. */
export const figure = (name, value, note, ...more) =>
  div({ class: 'card figure' }, span({ class: 'name' }, name), span({ class: 'value' }, value),
    note && span({ class: 'note' }, note), ...more);

/**
 * A bar of `[tone, amount]` parts. It is decoration: the figures stand beside it. Its widths are
 * rounded, so that a change too small to see starts no animation.
 */
export const bar = (parts, total) =>
  div({ class: 'bar', 'aria-hidden': 'true' }, parts.map(([tone, amount]) =>
    span({ class: tone, style: { width: `${total > 0 ? Math.ceil((200 * amount) / total) / 2 : 0}%` } })));

export const meter = (name, part, note = percent(part)) =>
  div({ class: 'meter' }, span(name), span({ class: 'note' }, note), bar([['busy', part]], 1));

/** Pairs of a name and a value. Those without a value are left out. */
export const facts = (pairs) =>
  dl({ class: 'facts' }, pairs.filter(([, value]) => value != null && value !== false && value !== '')
    .map(([name, value]) => div(dt(name), dd(value))));

/** Buttons of which one is pressed. Each of `choices` is [value, label]. */
export const segments = (name, choices, value, choose) =>
  div({ class: 'segments', role: 'group', 'aria-label': name }, choices.map(([each, text]) =>
    button({ 'aria-pressed': String(each === value), onClick: () => choose(each) }, text)));

export const choice = (name, choices, value, choose) =>
  label({ class: 'choice' }, span(name),
    select({ value, onChange: (event) => choose(event.target.value) },
      choices.map(([each, text]) => option({ value: each }, text))));

/** A field that sets the parameter `name` as the viewer types, and returns to the first page. */
export const search = (name, hint, params) =>
  input({
    type: 'search',
    placeholder: hint,
    'aria-label': hint,
    spellcheck: false,
    value: params[name] ?? '',
    onInput: (event) => change({ [name]: event.target.value, offset: null, through: null }),
  });

export const dataTabs = (current) =>
  nav({ class: 'segments', 'aria-label': 'Data' }, [['/data', 'Keys'], ['/pools', 'Pools'], ['/leases', 'Leases']].map(([path, name]) =>
    a({ href: link(path), 'aria-current': path === current ? 'page' : null }, name)));

export const keyLink = (key, text = key) => a({ class: 'mono', href: link('/key', { name: key }) }, text);
