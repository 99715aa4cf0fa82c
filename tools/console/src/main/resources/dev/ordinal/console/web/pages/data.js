// The keys of the store, browsed like folders.
import { NONE } from '../core/format.js';
import { h, tags } from '../core/html.js';
import { change, link } from '../core/route.js';
import { useView } from '../core/view.js';
import { briefContent, orderLink } from '../ui/content.js';
import { Difference } from '../ui/difference.js';
import { icon } from '../ui/icons.js';
import { Heading, card, dataTabs, keyLink } from '../ui/parts.js';
import { Empty, loaded } from '../ui/states.js';
import { keyPager, table } from '../ui/table.js';
import { TimeBar } from '../ui/time-bar.js';

const { a, input, nav, span } = tags;

export const folderOf = (key) => key.slice(0, key.lastIndexOf('/') + 1);

function crumbs(prefix) {
  const parts = prefix.match(/[^/]*\//g) ?? [];
  return nav({ class: 'crumbs', 'aria-label': 'Prefix' },
    a({ href: link('/data') }, 'All keys'),
    parts.map((part, i) => a({ class: 'mono', href: link('/data', { prefix: parts.slice(0, i + 1).join('') }) }, part)));
}

function columns(prefix) {
  const rest = (key) => key.slice(folderOf(prefix).length) || key;
  const name = ({ key, content }) => (content
    ? keyLink(key, rest(key))
    : a({ class: 'mono folder', href: link('/data', { prefix: key }) }, icon('folder'), rest(key)));
  return [
    ['Key', name, 'text'],
    ['Value', ({ content }) => (content ? briefContent(content) : span({ class: 'note' }, 'Prefix')), 'fill'],
    ['Changed by', ({ content, modifiedAt }) => (content ? orderLink(modifiedAt) : NONE), 'number wide'],
  ];
}

function listing({ entries, next }, { prefix = '', first }) {
  if (entries.length === 0) {
    return prefix
      ? h(Empty, { title: 'No key has this prefix' }, 'Shorten it, or choose another moment.')
      : h(Empty, { title: 'The store is empty' }, 'Write a key with `./ordinal put greeting hello`.');
  }
  return [
    table('Keys', columns(prefix), entries, (entry) => entry.key),
    keyPager(first, next),
  ];
}

export const prefixField = (prefix) =>
  input({
    type: 'search',
    placeholder: 'Go to a prefix',
    'aria-label': 'Prefix',
    spellcheck: false,
    value: prefix,
    onInput: (event) => change({ prefix: event.target.value, first: null }),
  });

export function DataPage({ params, pulse }) {
  const { at, since, prefix = '', first } = params;
  const view = useView('data', { at, prefix, first }, 'commit');
  const tools = [crumbs(prefix), prefixField(prefix)];
  return [
    h(Heading, { title: 'Data', about: 'Keys, pools, counters and leases. Secrets are hidden.' }, dataTabs('/data')),
    h(TimeBar, { params, pulse, compares: true }),
    since && h(Difference, { view: 'data-difference', params: { at, since, prefix }, thing: 'key', linkOf: ({ id }) => keyLink(id) }),
    card({ tools, flush: true }, loaded(view, (data) => listing(data, params))),
  ];
}
