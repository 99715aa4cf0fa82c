// One key: what it holds, who claims it, and its history.
import { bytes, time } from '../core/format.js';
import { h, prose, tags } from '../core/html.js';
import { link, linkHere } from '../core/route.js';
import { useView } from '../core/view.js';
import { folderOf } from './data.js';
import { Claims } from './leases.js';
import { PoolCards } from './pools.js';
import { author, counter, labels, orderLink } from '../ui/content.js';
import { fieldChanges } from '../ui/difference.js';
import { Heading, badge, card } from '../ui/parts.js';
import { allocation, ending } from '../ui/pool.js';
import { Empty, loaded } from '../ui/states.js';
import { TimeBar } from '../ui/time-bar.js';

const { a, div, li, p, pre, span, ul } = tags;

const WHOLE = '`./ordinal get` prints the whole value.';

function value(content) {
  if (content.form === 'COUNTER') {
    return card({ title: 'Counter', about: 'The store refuses a transaction that would break a bound.' }, counter(content));
  }
  const about = `${bytes(content.bytes)}${content.cut ? ', of which the beginning is shown' : ''}`;
  if (content.form === 'HIDDEN') {
    return card({ title: 'Value', about, flush: true },
      h(Empty, { title: 'Hidden' }, `Its key or its text looks like a secret, so the console does not show it. ${WHOLE}`));
  }
  return card({ title: 'Value', about, flush: true },
    pre({ class: 'document', tabIndex: 0 }, content.text),
    (content.hides || content.cut) && p({ class: 'note hint' }, content.hides && 'What may be a secret is hidden. ', prose(WHOLE)));
}

function Lifetime({ name, at }) {
  const view = useView('lifetime', { key: name, at }, 'beat');
  return card({ title: 'Ends', about: 'Then the store deletes this key.' }, loaded(view, ([lifetime]) => ending(lifetime)));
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
        div({ class: 'stack' },
          key.content.pool ? h(PoolCards, { name, pool: key.content.pool, at, first: params.first }) : value(key.content),
          key.content.allocations.length > 0
            && card({ title: 'Allocations', about: 'Deleting this key frees them.' }, key.content.allocations.map(allocation)),
          key.ends && h(Lifetime, { name, at }),
          key.content.form === 'COUNTER' && !at && pulse.administrator && h(Claims, { counter: name, offset: params.offset })),
        history(key))
      : card({}, h(Empty, { title: 'This key does not exist at this moment' },
        'Move the slider back, or find its deletion in the journal.')))),
  ];
}
