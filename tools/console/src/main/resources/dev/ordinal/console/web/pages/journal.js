// Committed transactions: the list, and what one of them changed.
import { extras } from '../core/extras.js';
import { counted, number, orderIn, shortIds, time } from '../core/format.js';
import { h, tags } from '../core/html.js';
import { change, link } from '../core/route.js';
import { useView } from '../core/view.js';
import { author, labels, orderLink } from '../ui/content.js';
import { ChangeList } from '../ui/difference.js';
import { Heading, card, facts, search } from '../ui/parts.js';
import { Empty, loaded } from '../ui/states.js';
import { table } from '../ui/table.js';

const { a, button, div, span } = tags;

const changed = ({ keys, changes }) => (changes === 0
  ? span({ class: 'note' }, 'Nothing')
  : div({ class: 'changed' }, span({ class: 'mono clip', title: keys.join('\n') }, shortIds(keys[0])),
    changes > 1 && span({ class: 'note' }, `and ${number(changes - 1)} more`)));

const COLUMNS = [
  ['Order ID', (line) => orderLink(line.order)],
  ['Time', (line) => time(line.by.time)],
  ['Changed', changed, 'fill'],
  ['Labels', (line) => labels(line.by), 'wide'],
  ['By', (line) => author(line.by), 'wide'],
];

function results({ lines, searched, older }, isSearch) {
  const none = isSearch
    ? h(Empty, { title: 'No transaction matches' }, `${counted(searched, 'transaction')} searched. A key matches by its beginning.`)
    : h(Empty, { title: 'No retained transactions' }, 'Commit one with `./ordinal put greeting hello`.');
  return [
    lines.length > 0 ? table('Transactions', COLUMNS, lines, (line) => line.order) : none,
    older != null && div({ class: 'pager' },
      button({ onClick: () => change({ through: String(older) }) }, isSearch ? 'Search older' : 'Older')),
  ];
}

export function JournalPage({ params, pulse }) {
  const { key, label, through } = params;
  const view = useView('journal', { key, label, through }, through ? 'never' : 'commit');
  const pause = () => change({ through: String(view.data?.lines[0]?.order ?? pulse.order) });
  const tools = [
    button({ class: 'live', 'aria-pressed': String(!through), onClick: through ? () => change({ through: null }) : pause }, 'Live'),
    search('key', 'Key or prefix', params),
    search('label', 'Label, as NAME or NAME=VALUE', params),
  ];
  return [
    h(Heading, { title: 'Journal', about: 'Every committed transaction, the newest first.' }),
    card({ tools, flush: true }, loaded(view, (found) => results(found, Boolean(key || label)))),
  ];
}

export function TransactionPage({ params, pulse }) {
  const order = orderIn(params.order);
  const view = useView('transaction', { order: params.order }, 'never');
  const linkOf = ({ id, kind }) =>
    a({ class: 'mono', href: link('/key', { name: id, at: kind === 'REMOVED' ? order - 1 : order }) }, id);
  const then = { at: order, since: order - 1 };
  return [
    h(Heading, { title: order == null ? 'Transaction' : `Transaction ${number(order)}`, parent: ['Journal', link('/journal')] },
      view.data && [extras.momentLinks(pulse, then), a({ class: 'button', href: link('/data', then) }, 'Data then')]),
    loaded(view, ({ by, changes }) => [
      card({}, facts([['Committed', time(by.time)], ['By', author(by)], ['Labels', Object.keys(by.labels).length > 0 && labels(by)]])),
      card({ title: `${counted(changes.total, 'key')} changed`, flush: true }, h(ChangeList, { changes, linkOf })),
    ]),
  ];
}
