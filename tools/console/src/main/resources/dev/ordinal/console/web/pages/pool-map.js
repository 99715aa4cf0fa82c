// All resource pools at a glance, as a map of how full they are.
import { counted, number, percent, share } from '../core/format.js';
import { h, tags } from '../core/html.js';
import { change, link } from '../core/route.js';
import { useView } from '../core/view.js';
import { prefixField } from './data.js';
import { CellMap, pitchFor } from '../ui/map.js';
import { Heading, card, choice, figure } from '../ui/parts.js';
import { useBar } from '../ui/pool.js';
import { Empty, loaded, notice } from '../ui/states.js';
import { TimeBar } from '../ui/time-bar.js';

const { div, span, strong } = tags;

const STATES = { X: ', overcommitted', D: ', closed', R: ', reserved' };

const describer = ({ cells, filling, measures, frees }) => (key, fullness, index) => {
  const resource = measures[index];
  let use = `${resource} ${percent(fullness)} full, ${number(frees[index])} free`;
  if (!resource) use = `has no ${filling || 'capacity'}`;
  else if (frees[index] < 0) use = `has no limit on ${resource}`;
  return [strong(`${key} `), use, STATES[cells.marks[index]]];
};

function open(name) {
  location.hash = link('/key', { name });
}

/** Pools without a limit have no share in use, so they are counted apart. */
function resourceFigure({ name, used, reserved, free, total, unlimited, usedUnlimited }) {
  const reservation = reserved > 0 ? ` · ${number(reserved)} reserved` : '';
  if (unlimited > 0 && total === 0 && used === 0) return figure(`${name} in use`, number(usedUnlimited), `No limit${reservation}`);
  const beside = unlimited > 0 ? ` · ${number(usedUnlimited)} more in pools without a limit` : '';
  return figure(`${name} in use`, total === 0 && used > 0 ? number(used) : percent(share({ used, total })),
    `${number(used)} of ${number(total)}${reservation} · ${number(free)} free${beside}`, useBar(used, Math.min(reserved, Math.max(0, total - used - free)), total));
}

const figures = ({ allocations, resources, cells }) =>
  div({ class: 'grid four' },
    figure('Pools', number(cells.ids.length), 'One cell each'),
    figure('Allocations', number(allocations), cells.marks.includes('R') ? 'Held by rows, including reservations' : 'Held by rows'),
    resources.map(resourceFigure));

const legend = (filling) =>
  div({ class: 'legend' },
    span('Empty', span({ class: 'ramp' }), 'Full'),
    span(span({ class: 'swatch reserved' }), 'Reserved'),
    span(span({ class: 'swatch warn' }), 'Closed'),
    span(span({ class: 'swatch bad' }), 'Overcommitted'),
    filling && span(span({ class: 'swatch absent' }), `Has no ${filling}`));

function poolMap(map, params) {
  const { resources, otherResources, filling, cells, more } = map;
  const names = new Set([...resources.map(({ name }) => name), filling].filter(Boolean));
  const fillings = [['', 'Fullest'], ...[...names].map((name) => [name, name])];
  return [
    more && notice('warn', `Only the first ${counted(cells.ids.length, 'pool')} are shown`, 'Type a longer prefix.'),
    otherResources > 0 && notice('warn', `The sums of ${counted(otherResources, 'more resource')} are not shown`, 'Type a longer prefix.'),
    params.resource && !filling && notice('warn', `None of these pools has ${params.resource}`, 'Each cell shows its fullest resource.'),
    figures(map),
    card({ tools: choice('Fill by', fillings, filling, (resource) => change({ resource })) },
      div({ class: 'stack' },
        h(CellMap, { name: 'Pools', thing: 'a pool', cells, describe: describer(map), pitch: pitchFor(cells.ids.length), onOpen: open }),
        legend(filling))),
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
