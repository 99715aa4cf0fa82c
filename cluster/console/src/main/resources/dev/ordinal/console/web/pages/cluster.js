// The instances of a cluster, as a map of how full they are.
import { counted, isSameId, number, percent, share, shortId, words } from '../core/format.js';
import { h, tags } from '../core/html.js';
import { change, linkHere } from '../core/route.js';
import { useView } from '../core/view.js';
import { InstancePanel } from './instance.js';
import { Difference } from '../ui/difference.js';
import { MachinePools } from '../ui/machine-pools.js';
import { CellMap, pitchFor } from '../ui/map.js';
import { Heading, badge, bar, card, choice, figure, meter, search, toneOf } from '../ui/parts.js';
import { Empty, loaded, notice } from '../ui/states.js';
import { USES } from '../ui/uses.js';
import { ClusterTime } from '../ui/cluster-time.js';

const { a, div, h3, span, strong } = tags;

const RESOURCES = { cpu: 'CPU', memory: 'Memory', gpu: 'GPU' };

/** The resources that an instance or a whole cluster has, as [resource, name]. */
const resourcesOf = (holder) => Object.entries(RESOURCES).filter(([resource]) => holder[resource].total > 0);

function figures(totals) {
  const unusual = ['draining', 'quarantined', 'disconnected'].filter((state) => totals[state] > 0).map((state) => `${number(totals[state])} ${state}`);
  return div({ class: 'grid four' },
    figure('Instances', number(totals.instances), unusual.join(', ') || 'All active'),
    figure('Tasks', number(totals.tasks), 'Running or pending'),
    resourcesOf(totals).map(([resource, name]) =>
      figure(`${name} reserved`, percent(share(totals[resource])), USES[resource](totals[resource]),
        bar([['busy', totals[resource].used]], totals[resource].total))));
}

const instanceCard = ({ tile, obstacle }, selected) =>
  a({ key: tile.id, class: 'instance', href: linkHere({ instance: tile.id }), 'aria-current': isSameId(tile.id, selected) ? 'true' : null },
    div({ class: 'subject' }, strong({ class: 'mono clip' }, shortId(tile.name)), tile.state !== 'ACTIVE' && badge(tile.state)),
    span({ class: 'note' }, [tile.type, counted(tile.tasks, 'task')].filter(Boolean).join(' · ')),
    resourcesOf(tile).map(([resource, name]) => meter(name, share(tile[resource]))),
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

/** The map has only how full each cell is, so the rest is read when the viewer points at one. */
function Tip({ page: { cluster, params: { at, fit } }, id, fullness }) {
  const { data, isLoading } = useView('instance', { cluster, at, id, fit });
  const { tile, obstacle } = (!isLoading && data) || {};
  return [
    tile && strong(`${shortId(tile.name)} `),
    `${percent(fullness)} full`,
    tile && [`, ${counted(tile.tasks, 'task')}. `, obstacle ?? (tile.state !== 'ACTIVE' && words(tile.state))],
  ];
}

function groupList({ map: { by, matching, groups }, fit }, page) {
  if (matching === 0) return h(Empty, { title: 'No instance matches' }, 'Clear the search.');
  const selected = page.params.instance;
  const describe = (id, fullness) => h(Tip, { page, id, fullness });
  const onOpen = (instance) => change({ instance });
  return [
    div({ class: groups[0].cells ? 'stack' : 'groups' }, groups.map(({ name, count, cards, cells }) => {
      const title = name || `No ${by.toLowerCase()}`;
      return div({ key: name, class: 'group', style: { '--members': Math.min(count, 4) } },
        h3(title, span({ class: 'note' }, counted(count, 'instance'))),
        cells
          ? h(CellMap, { name: title, thing: 'an instance', cells, describe, pitch: pitchFor(matching), selected, onOpen })
          : div({ class: 'instances' }, cards.map((each) => instanceCard(each, selected))));
    })),
    groups[0].cells && legend(fit),
  ];
}

function Fleet({ fleet, page }) {
  const { map: { totals, by, groups }, definitions, fit } = fleet;
  const { params } = page;
  const tools = [
    choice('Group by', [['zone', 'Zone'], ['type', 'Type']], params.by ?? by.toLowerCase(), (next) => change({ by: next })),
    groups[0]?.cells
      && choice('Fill by', [['', 'Fullest'], ...resourcesOf(totals)], params.resource ?? '', (resource) => change({ resource })),
    definitions.length > 0 && choice('Fit of', [['', 'Nothing'], ...definitions.map((name) => [name, name])],
      params.fit ?? '', (next) => change({ fit: next })),
  ];
  return [
    figures(totals),
    div({ class: params.instance ? 'split' : null },
      card({ tools }, div({ class: 'stack' },
        fit && params.fit && fitNotice(params.fit, fit, totals.instances),
        groupList(fleet, page))),
      params.instance && h(InstancePanel, { key: params.instance, page, hasFit: Boolean(fit && params.fit) })),
  ];
}

export function ClusterPage(page) {
  const { cluster, params, pulse } = page;
  const { at, since, by, resource, text, fit } = params;
  const view = useView('fleet', { cluster, at, by, resource, text, fit });
  const linkOf = ({ id, name }) => a({ class: 'mono', href: linkHere({ instance: id }) }, shortId(name));
  return [
    h(Heading, { title: 'Cluster', about: `The instances of the cluster “${cluster}”, and how full they are.` },
      search('text', 'Search instances', params)),
    h(ClusterTime, { cluster, params, pulse, compares: true }),
    since && h(Difference, { view: 'fleet-difference', params: { cluster, at, since, text }, thing: 'instance', linkOf }),
    loaded(view, (fleet) => (fleet.map.totals.instances > 0
      ? h(Fleet, { fleet, page })
      : card({}, h(Empty, { title: at ? 'No instances at this moment' : 'No instances' },
        at ? 'Move the slider to a later one.' : 'Run `./ordinal agent` on a machine to add it.')))),
    h(MachinePools, { cluster, at }),
  ];
}
