// One key: what it holds, who claims it, and its history.
import { bytes, time } from '../core/format.js';
import { h, tags } from '../core/html.js';
import { link, linkHere } from '../core/route.js';
import { useView } from '../core/view.js';
import { folderOf } from './data.js';
import { Claims } from './leases.js';
import { Holders } from './pools.js';
import { allocation, author, counter, dimensions, labels, orderLink, poolState } from '../ui/content.js';
import { fieldChanges } from '../ui/difference.js';
import { Heading, badge, card } from '../ui/parts.js';
import { Empty, loaded } from '../ui/states.js';
import { TimeBar } from '../ui/time-bar.js';

const { a, div, li, pre, span, ul } = tags;

function value(content) {
  if (content.form === 'COUNTER') {
    return card({ title: 'Counter', about: 'The store refuses a transaction that would break a bound.' }, counter(content));
  }
  if (content.form === 'POOL') return card({ title: 'Resource pool', about: poolState(content.pool) }, dimensions(content.pool));
  const about = `${bytes(content.bytes)}${content.cut ? ', of which the beginning is shown' : ''}`;
  return card({ title: 'Value', about, flush: true }, content.form === 'HIDDEN'
    ? h(Empty, { title: 'Hidden' }, 'This value may be a secret, so the console does not show it.')
    : pre({ class: 'document', tabIndex: 0 }, content.text));
}

const version = ({ order, by, change }) =>
  li({ key: order },
    div({ class: 'subject' }, change && badge(change.kind), orderLink(order),
      by && [span(time(by.time)), author(by), labels(by)],
      a({ class: 'last', href: linkHere({ at: order }) }, 'Show then')),
    change ? fieldChanges(change) : span({ class: 'note' }, 'Earlier versions are no longer retained.'));

function history({ versions, more }) {
  const oldest = versions.at(-1);
  return card({ title: 'History', about: 'The newest version first', flush: true },
    ul({ class: 'changes', tabIndex: 0, 'aria-label': 'Versions' }, versions.map(version)),
    more && oldest.change && div({ class: 'pager' }, a({ class: 'button', href: linkHere({ at: oldest.order - 1 }) }, 'Older versions')));
}

export function KeyPage({ params, pulse }) {
  const { at, name = '' } = params;
  const view = useView('key', { at, key: name }, 'commit');
  const folder = folderOf(name);
  return [
    h(Heading, { title: name.slice(folder.length) || name, parent: [folder || 'All keys', link('/data', { prefix: folder })] },
      a({ class: 'button', href: link('/journal', { key: name }) }, 'Find in the journal')),
    h(TimeBar, { params, pulse }),
    loaded(view, (key) => (key.content
      ? div({ class: 'grid two' },
        div({ class: 'stack' }, value(key.content),
          key.content.allocations.length > 0
            && card({ title: 'Allocations', about: 'Deleting this key frees them.' }, key.content.allocations.map(allocation)),
          key.content.pool?.allocations > 0 && !at && h(Holders, { pool: name, first: params.first }),
          key.content.form === 'COUNTER' && !at && pulse.administrator && h(Claims, { counter: name, offset: params.offset })),
        history(key))
      : card({}, h(Empty, { title: 'This key does not exist at this moment' },
        'Move the slider back, or find its deletion in the journal.')))),
  ];
}
