// Who has done what in a cluster, up to the moment that the page shows.
import { shortIds, time } from '../core/format.js';
import { h, tags } from '../core/html.js';
import { change } from '../core/route.js';
import { useView } from '../core/view.js';
import { Empty, loaded } from './states.js';
import { table } from './table.js';

const { button, div } = tags;

const RESOURCES_MAX = 3;

const named = ({ resources }) => shortIds(resources.slice(0, RESOURCES_MAX).join(', '))
  + (resources.length > RESOURCES_MAX ? ` and ${resources.length - RESOURCES_MAX} more` : '');

/** The time leads to its moment while the store retains that. */
const columns = (oldest) => [
  ['Time', ({ order, time: millis }) =>
    button({ class: 'quiet', disabled: order < oldest.order, onClick: () => change({ at: String(order) }) }, time(millis))],
  ['Caller', ({ caller }) => (caller === '*' ? 'anonymous' : caller)],
  ['Operation', ({ kind, operation }) => (kind === 'REFUSAL' ? `${operation} (refused)` : operation)],
  ['Resources', named],
  ['Detail', ({ detail }) => shortIds(detail), 'wide'],
];

export function Changes({ cluster, at, oldest }) {
  const view = useView('changes', { cluster, at }, 'commit');
  return div({ class: 'callers' }, loaded(view, (records) => (records.length > 0
    ? table('Changes', columns(oldest), records)
    : h(Empty, { title: 'Nobody has changed anything' }, 'Changes, shells and refusals are kept for 90 days.'))));
}
