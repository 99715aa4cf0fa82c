import { number, time } from '../core/format.js';
import { h, tags } from '../core/html.js';
import { link } from '../core/route.js';
import { useView } from '../core/view.js';
import { Difference } from '../ui/difference.js';
import { Heading, badge, bar, card, search } from '../ui/parts.js';
import { Empty, loaded } from '../ui/states.js';
import { pager, table } from '../ui/table.js';
import { ClusterTime } from '../ui/cluster-time.js';

const { a, div, span } = tags;

const serviceLink = ({ name }) => a({ class: 'strong', href: link('/service', { name }) }, name);

const tasks = ({ running, pending, desired }) =>
  div({ class: 'meter' },
    span(`${number(running)} of ${number(desired)} running`),
    span({ class: 'note' }, pending > 0 && `${number(pending)} pending`),
    bar([['good', running], ['busy', pending]], Math.max(desired, running + pending)));

const COLUMNS = [
  ['Service', serviceLink, 'text'],
  ['State', (service) => badge(service.state)],
  ['Tasks', tasks, 'gauge'],
  ['Owner', (service) => service.share, 'wide text'],
  ['Definition', (service) => service.definition, 'wide text'],
  ['Kind', (service) => (service.daemon ? 'Daemon' : 'Replica'), 'wide'],
  ['Deployed', (service) => time(service.deployedAt), 'wide number'],
];

export function ServicesPage({ cluster, params, pulse }) {
  const { at, since, text, offset } = params;
  const view = useView('services', { cluster, at, text, offset });
  const none = text
    ? h(Empty, { title: 'No service matches' }, 'Clear the search.')
    : h(Empty, { title: at ? 'No services at this moment' : 'No services' },
      'A service keeps tasks running. Create one with `aws ecs create-service`.');
  return [
    h(Heading, { title: 'Services', about: `What the cluster “${cluster}” keeps running.` }, search('text', 'Search services', params)),
    h(ClusterTime, { cluster, params, pulse, compares: true }),
    since && h(Difference, { view: 'services-difference', params: { cluster, at, since, text }, thing: 'service', linkOf: serviceLink }),
    card({ flush: true }, loaded(view, (services) =>
      (services.total ? [table('Services', COLUMNS, services.items, (service) => service.name), pager(services)] : none))),
  ];
}
