// All resource pools at a glance, as a map of how full they are.
import { counted, number, percent, share } from '../core/format.js';
import { h, tags } from '../core/html.js';
import { change, link } from '../core/route.js';
import { useView } from '../core/view.js';
import { prefixField } from './data.js';
import { CellMap, pitchFor } from '../ui/map.js';
import { Heading, bar, card, choice, figure } from '../ui/parts.js';
import { Empty, loaded, notice } from '../ui/states.js';
import { TimeBar } from '../ui/time-bar.js';

const { div, span, strong } = tags;

const describe = (key, fullness) => [strong(`${key} `), `${percent(fullness)} full`];

function open(name) {
  location.hash = link('/key', { name });
}

const figures = ({ allocations, resources, cells }) =>
  div({ class: 'grid four' },
    figure('Pools', number(cells.ids.length), 'One cell each'),
    figure('Allocations', number(allocations), 'Held by rows'),
    resources.map((each) =>
      figure(`${each.name} in use`, percent(share(each)), `${number(each.used)} of ${number(each.total)}`,
        bar([['busy', each.used]], each.total))));

const legend = () =>
  div({ class: 'legend' },
    span('Empty', span({ class: 'ramp' }), 'Full'),
    span(span({ class: 'swatch warn' }), 'Closed'),
    span(span({ class: 'swatch bad' }), 'Overcommitted'));

function poolMap(map, params) {
  const { resources, cells, more } = map;
  const fillings = [['', 'Fullest'], ...resources.map(({ name }) => [name, name])];
  return [
    more && notice('warn', `Only the first ${counted(cells.ids.length, 'pool')} are shown`, 'Type a longer prefix.'),
    figures(map),
    card({ tools: choice('Fill by', fillings, params.resource ?? '', (resource) => change({ resource })) },
      div({ class: 'stack' },
        h(CellMap, { name: 'Pools', thing: 'a pool', cells, describe, pitch: pitchFor(cells.ids.length), onOpen: open }),
        legend())),
  ];
}

function noPools({ at, prefix }) {
  if (at) return h(Empty, { title: 'No pools at this moment' }, 'Move the slider to a later one.');
  return prefix
    ? h(Empty, { title: 'No pool has this prefix' }, 'Shorten it.')
    : h(Empty, { title: 'No pools' }, 'Create one with `./ordinal txn`, or try `./ordinal demo --watch`.');
}

export function PoolMapPage({ params, pulse }) {
  const { at, prefix = '', resource } = params;
  const view = useView('pool-map', { at, prefix, resource }, 'beat');
  return [
    h(Heading, { title: 'Pool map', about: 'How full each resource pool is. Open one to see its allocations.' }, prefixField(prefix)),
    h(TimeBar, { params, pulse }),
    loaded(view, (map) => (map.cells.ids.length > 0 ? poolMap(map, params) : card({}, noPools(params)))),
  ];
}
