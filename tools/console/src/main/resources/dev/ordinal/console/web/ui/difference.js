// What differs between two moments, or what one transaction changed.
import { useState } from 'preact/hooks';
import { counted, number, orderIn } from '../core/format.js';
import { h, tags } from '../core/html.js';
import { useView } from '../core/view.js';
import { icon } from './icons.js';
import { badge, card } from './parts.js';
import { Empty, loaded } from './states.js';
import { pager } from './table.js';

const { del, div, ins, li, p, span, ul } = tags;
const PAGE_SIZE = 20;

const hint = (text) => (text.startsWith('(hidden') ? { title: 'It may be a secret. ./ordinal get prints a whole value.' } : {});

export function fieldChanges({ kind, fields, more }) {
  if (fields.length === 0) {
    return kind === 'CHANGED' && p({ class: 'note' }, 'Written again, with the same content.');
  }
  return div({ class: 'fields' }, fields.map(({ name, before, after }) => [
    span({ class: 'note' }, name),
    span(before != null && del(hint(before), before), before != null && after != null && icon('arrow'), after != null && ins(hint(after), after)),
  ]), more && span({ class: 'note' }, 'and more'));
}

/** `linkOf` makes the link of an entry. */
export function ChangeList({ changes: { total, entries }, linkOf }) {
  const [wanted, setOffset] = useState(0);
  const offset = wanted < entries.length ? wanted : 0;
  if (offset !== wanted) setOffset(offset);
  return [
    // The rows have no keys: a slider changes nearly all of them, and reusing their elements is faster.
    ul({ key: offset, class: 'changes', tabIndex: 0, 'aria-label': 'Changes' }, entries.slice(offset, offset + PAGE_SIZE).map((entry) =>
      li(div({ class: 'subject' }, badge(entry.kind), linkOf(entry)), fieldChanges(entry)))),
    pager({ total: entries.length, offset, size: PAGE_SIZE }, setOffset, total),
  ];
}

/** The card that the time bar's Compare opens. `thing` names what is compared, such as "key". */
export function Difference({ view, params, thing, linkOf }) {
  const difference = useView(view, params, thing === 'key' ? 'commit' : 'mirror');
  const total = difference.data?.total;
  // Beyond the listed ones, a key counts if it was written, even if it holds the same again.
  const atMost = thing === 'key' && total > difference.data?.entries.length ? 'Up to ' : '';
  const title = total ? `${atMost}${counted(total, thing)} changed` : 'Difference';
  const about = `From order ID ${number(orderIn(params.since))} to ${params.at ? number(orderIn(params.at)) : 'now'}`;
  const advice = params.text ? 'Clear the search, or move the two sliders further apart.' : 'Move the two sliders further apart.';
  return card({ title, about, flush: true }, loaded(difference, (data) => {
    if (data.entries.length > 0) return h(ChangeList, { key: params.prefix ?? params.text, changes: data, linkOf });
    return data.total
      ? h(Empty, { title: 'The first written keys have the same values again' }, 'Choose a longer prefix to compare the others.')
      : h(Empty, { title: `No ${thing} differs` }, advice);
  }));
}
