// The instances of a cluster, as a map of how full they are.
import { useCallback, useMemo } from 'preact/hooks';
import { USES, counted, number, percent, share, shortId, words } from '../core/format.js';
import { h, tags } from '../core/html.js';
import { change, linkHere } from '../core/route.js';
import { useView } from '../core/view.js';
import { InstancePanel } from './instance.js';
import { Difference } from '../ui/difference.js';
import { CellMap, pitchFor } from '../ui/map.js';
import { Heading, badge, bar, card, choice, figure, meter, search, toneOf } from '../ui/parts.js';
import { Empty, loaded, notice } from '../ui/states.js';
import { TimeBar } from '../ui/time-bar.js';

const { a, div, h3, small, span, strong } = tags;

/** Up to this many instances get a card each; more get a cell each. */
const CARDS_MAX = 36;
const RESOURCES = { cpu: 'CPU', memory: 'Memory', gpu: 'GPU' };

const fullnessOf = (tile, resource) =>
  (resource ? share(tile[resource]) : Math.max(share(tile.cpu), share(tile.memory), share(tile.gpu)));

function total(tiles, resource) {
  const sum = { used: 0, total: 0 };
  for (const tile of tiles) {
    sum.used += tile[resource].used;
    sum.total += tile[resource].total;
  }
  return sum;
}

function figures(tiles) {
  const unusual = ['DRAINING', 'DISCONNECTED']
    .map((state) => [state, tiles.filter((tile) => tile.state === state).length])
    .filter(([, count]) => count > 0)
    .map(([state, count]) => `${number(count)} ${state.toLowerCase()}`);
  const uses = Object.keys(RESOURCES).map((resource) => [resource, total(tiles, resource)]).filter(([, use]) => use.total > 0);
  return div({ class: 'grid four' },
    figure('Instances', number(tiles.length), unusual.join(', ') || 'All active'),
    figure('Tasks', number(tiles.reduce((sum, tile) => sum + tile.tasks, 0)), 'Running or pending'),
    uses.map(([resource, use]) =>
      figure(`${RESOURCES[resource]} reserved`, [percent(share(use)), small(USES[resource](use))], null,
        bar([['busy', use.used]], use.total))));
}

const instanceCard = (tile, obstacle, isSelected) =>
  a({ key: tile.id, class: 'instance', href: linkHere({ instance: tile.id }), 'aria-current': isSelected ? 'true' : null },
    div({ class: 'subject' }, strong({ class: 'mono clip' }, shortId(tile.name)), tile.state !== 'ACTIVE' && badge(tile.state)),
    span({ class: 'note' }, [tile.type, counted(tile.tasks, 'task')].filter(Boolean).join(' · ')),
    Object.entries(RESOURCES).filter(([resource]) => tile[resource].total > 0)
      .map(([resource, name]) => meter(name, share(tile[resource]))),
    obstacle && span({ class: 'obstacle' }, obstacle));

function fitNotice(definition, { fitting, counts }, all) {
  const reasons = Object.entries(counts).map(([reason, count]) => `${reason}: ${number(count)}`).join('. ');
  return notice(fitting > 0 ? 'good' : 'warn', `${definition} fits on ${number(fitting)} of ${counted(all, 'instance')}`, reasons);
}

const legend = (hasFit) =>
  div({ class: 'legend' },
    hasFit ? span(span({ class: 'swatch good' }), 'Fits') : span('Empty', span({ class: 'ramp' }), 'Full'),
    ['DRAINING', 'DISCONNECTED'].map((state) => span(span({ class: `swatch ${toneOf(state)}` }), words(state))),
    hasFit && span(span({ class: 'swatch plain' }), 'Does not fit'));

function Groups({ tiles, fit, by, params: { resource, text, instance } }) {
  const groups = useMemo(() => {
    const found = text ? tiles.filter((tile) => tile.name.includes(text) || tile.id.includes(text)) : tiles;
    return [...Map.groupBy(found, (tile) => tile[by] || `No ${by}`)].toSorted(([one], [other]) => one.localeCompare(other));
  }, [tiles, by, text]);
  const look = useCallback((tile) => ({
    fullness: fullnessOf(tile, resource),
    tone: tile.state === 'ACTIVE' ? undefined : toneOf(tile.state),
    fits: fit && !fit.obstacles[tile.id],
  }), [resource, fit]);
  const describe = (tile) => [
    strong(shortId(tile.name)),
    ` ${percent(fullnessOf(tile, resource))} full, ${counted(tile.tasks, 'task')}. `,
    fit?.obstacles[tile.id] ?? (tile.state !== 'ACTIVE' && words(tile.state)),
  ];
  const count = groups.reduce((sum, [, members]) => sum + members.length, 0);
  if (count === 0) return h(Empty, { title: 'No instance matches' }, 'Clear the search.');
  const onOpen = (tile) => change({ instance: tile.id });
  return [
    div({ class: count > CARDS_MAX ? 'stack' : 'groups' }, groups.map(([name, members]) =>
      div({ key: name, class: 'group', style: { '--members': Math.min(members.length, 4) } },
        h3(name, span({ class: 'note' }, counted(members.length, 'instance'))),
        count > CARDS_MAX
          ? h(CellMap, { name, tiles: members, look, describe, pitch: pitchFor(count), selected: instance, onOpen })
          : div({ class: 'instances' }, members.map((tile) => instanceCard(tile, fit?.obstacles[tile.id], tile.id === instance)))))),
    count > CARDS_MAX && legend(fit),
  ];
}

function Fleet({ fleet: { tiles, definitions, fit }, page }) {
  const { params } = page;
  const summary = useMemo(() => figures(tiles), [tiles]);
  const by = params.by ?? (tiles[0].zone ? 'zone' : 'type');
  const resources = Object.entries(RESOURCES).filter(([resource]) => tiles.some((tile) => tile[resource].total > 0));
  const tools = [
    choice('Group by', [['zone', 'Zone'], ['type', 'Type']], by, (next) => change({ by: next })),
    tiles.length > CARDS_MAX
      && choice('Fill by', [['', 'Fullest'], ...resources], params.resource ?? '', (resource) => change({ resource })),
    definitions.length > 0 && choice('Fit of', [['', 'Nothing'], ...definitions.map((name) => [name, name])],
      params.fit ?? '', (next) => change({ fit: next })),
    ];
  return [
    summary,
    div({ class: params.instance ? 'split' : null },
      card({ tools }, div({ class: 'stack' },
        fit && fitNotice(params.fit, fit, tiles.length),
        h(Groups, { tiles, fit, by, params }))),
      params.instance && h(InstancePanel, { key: params.instance, page, fit })),
  ];
}

export function ClusterPage(page) {
  const { cluster, params, pulse } = page;
  const { at, since, fit } = params;
  const view = useView('fleet', { cluster, at, fit });
  const linkOf = ({ id, name }) => a({ class: 'mono', href: linkHere({ instance: id }) }, shortId(name));
  return [
    h(Heading, { title: 'Cluster', about: `The instances of the ${cluster ? `cluster “${cluster}”` : 'demo'}, and how full they are.` },
      search('text', 'Search instances', params)),
    h(TimeBar, { params, pulse, compares: true }),
    since && h(Difference, { view: 'fleet-difference', params: { cluster, at, since }, thing: 'instance', linkOf }),
    loaded(view, (fleet) => (fleet.tiles.length > 0
      ? h(Fleet, { fleet, page })
      : card({}, h(Empty, { title: at ? 'No instances at this moment' : 'No instances' },
        at ? 'Move the slider to a later one.' : 'Run `./ordinal agent` on a machine to add it.')))),
  ];
}
