// What differs between two moments, or what one transaction changed.
import { counted, number } from '../core/format.js';
import { h, tags } from '../core/html.js';
import { useView } from '../core/view.js';
import { icon } from './icons.js';
import { badge, card } from './parts.js';
import { Empty, loaded } from './states.js';

const { del, div, ins, li, p, span, ul } = tags;

export function fieldChanges({ kind, fields, more }) {
  if (fields.length === 0) {
    return kind === 'CHANGED' && p({ class: 'note' }, 'Written with no visible change.');
  }
  return div({ class: 'fields' }, fields.map(({ name, before, after }) => [
    span({ class: 'note' }, name),
    span(before != null && del(before), before != null && after != null && icon('arrow'), after != null && ins(after)),
  ]), more && span({ class: 'note' }, 'and more'));
}

/** `linkOf` makes the link of an entry. */
export const changeList = ({ total, entries }, linkOf) => [
  ul({ class: 'changes', tabIndex: 0, 'aria-label': 'Changes' }, entries.map((entry) =>
    li({ key: entry.id }, div({ class: 'subject' }, badge(entry.kind), linkOf(entry)), fieldChanges(entry)))),
  total > entries.length && div({ class: 'pager' }, `The first ${number(entries.length)} of ${number(total)}`),
];

/** The card that the time bar's Compare opens. `thing` names what is compared, such as "key". */
export function Difference({ view, params, thing, linkOf }) {
  const difference = useView(view, params, thing === 'key' ? 'commit' : 'clusters', { isCostly: thing === 'key' });
  const total = difference.data?.total;
  // Beyond the listed ones, a key counts if it was written, even if it holds the same again.
  const atMost = thing === 'key' && total > difference.data?.entries.length ? 'Up to ' : '';
  const title = total ? `${atMost}${counted(total, thing)} changed` : 'Difference';
  const about = `From order ID ${number(Number(params.since))} to ${params.at ? number(Number(params.at)) : 'now'}`;
  return card({ title, about, flush: true }, loaded(difference, (data) =>
    (data.total ? changeList(data, linkOf) : h(Empty, { title: `No ${thing} differs` }, 'Move the two sliders further apart.'))));
}
