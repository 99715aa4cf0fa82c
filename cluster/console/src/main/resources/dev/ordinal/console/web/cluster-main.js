// Starts the console with the pages of clusters beside those of the store.
import { start } from './app.js';
import { number, share } from './core/format.js';
import { h, tags } from './core/html.js';
import { link } from './core/route.js';
import { ClusterPage } from './pages/cluster.js';
import { JobPage, JobsPage } from './pages/jobs.js';
import { SchedulersPage } from './pages/schedulers.js';
import { ServicePage } from './pages/service.js';
import { ServicesPage } from './pages/services.js';
import { SharesPage } from './pages/shares.js';
import { TaskPage, TasksPage } from './pages/tasks.js';
import { card, meter } from './ui/parts.js';
import { Empty } from './ui/states.js';
import { table } from './ui/table.js';
import { USES } from './ui/uses.js';

const { a, option, select } = tags;

const PAGES = {
  Cluster: { '/cluster': ClusterPage },
  Services: { '/services': ServicesPage, '/service': ServicePage },
  Tasks: { '/tasks': TasksPage, '/task': TaskPage },
  Jobs: { '/jobs': JobsPage, '/job': JobPage },
  Shares: { '/shares': SharesPage },
  Schedulers: { '/schedulers': SchedulersPage },
};

const ICONS = {
  Cluster: 'M3 3h5.5v5.5H3zM11.5 3H17v5.5h-5.5zM3 11.5h5.5V17H3zM11.5 11.5H17V17h-5.5z',
  Services: 'M10 2.5 18 7l-8 4.5L2 7zM2 12.5 10 17l8-4.5',
  Tasks: 'M10 2 17 6v8l-7 4-7-4V6zM3 6l7 4 7-4M10 10v8',
  Jobs: 'M3 5.5 4.5 7 7 4M3 13.5 4.5 15 7 12M10.5 5.5H17M10.5 13.5H17',
  Shares: 'M10 2.5a7.5 7.5 0 1 0 0 15 7.5 7.5 0 0 0 0-15V10l6.5 3.8M10 10l-6 4.5',
  Schedulers: 'M2.5 5.5H6l7 9h4.5M2.5 14.5H6l7-9h4.5M15.5 3l2.5 2.5L15.5 8M15.5 12l2.5 2.5-2.5 2.5',
};

const CLUSTERS = [
  ['Cluster', ({ name }) => a({ href: link('/cluster', { cluster: name }) }, name)],
  ['Instances', ({ totals }) => number(totals.instances), 'number'],
  ['Services', (cluster) => number(cluster.services), 'number'],
  ['Tasks', ({ totals }) => number(totals.tasks), 'number'],
  ['CPU reserved', ({ totals: { cpu } }) => meter(USES.cpu(cpu), share(cpu)), 'wide gauge'],
  ['Memory reserved', ({ totals: { memory } }) => meter(USES.memory(memory), share(memory)), 'wide gauge'],
];

const hasClusters = (pulse) => pulse.clusters.length > 0;

const chosen = (params, { clusters }) => params.cluster ?? (clusters.includes('default') ? 'default' : clusters[0]);

const NoCluster = () => h(Empty, { title: 'There is no cluster to show', heading: 'h1' },
  'This page appears when the store has a cluster and you may read `ecs/`. Try `./ordinal cloud up`.');

function clusterChoice(pulse, route, section) {
  if (pulse.clusters.length < 2) return null;
  const choose = (event) => {
    location.hash = link(section ? Object.keys(section.pages)[0] : '/', { cluster: event.target.value });
  };
  return select({ class: 'clusters', 'aria-label': 'Cluster', value: chosen(route.params, pulse), onChange: choose },
    pulse.clusters.map((name) => option({ value: name }, name)));
}

start({
  sections: Object.entries(PAGES).map(([name, pages]) => ({ name, pages, strokes: ICONS[name], applies: hasClusters, absent: NoCluster })),
  kept: ['cluster'],
  pageProperties: (params, pulse) => ({ cluster: chosen(params, pulse) }),
  sideControl: clusterChoice,
  overviewCard: ({ clusters }) => clusters.length > 0 && card({ flush: true }, table('Clusters', CLUSTERS, clusters)),
  momentLinks: (pulse, then) => hasClusters(pulse) && a({ class: 'button', href: link('/cluster', then) }, 'Cluster then'),
});
