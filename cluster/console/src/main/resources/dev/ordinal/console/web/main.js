// Starts the console: asks who the viewer is, and shows the login or the page of the address.
import { render } from 'preact';
import { h } from './core/html.js';
import { useRoute } from './core/route.js';
import { useSession } from './core/session.js';
import { useTheme } from './core/theme.js';
import { Frame } from './ui/frame.js';
import { Empty } from './ui/states.js';
import { ClusterPage } from './pages/cluster.js';
import { DataPage } from './pages/data.js';
import { JobPage, JobsPage } from './pages/jobs.js';
import { JournalPage, TransactionPage } from './pages/journal.js';
import { KeyPage } from './pages/key.js';
import { LeasesPage } from './pages/leases.js';
import { LoginPage } from './pages/login.js';
import { OverviewPage } from './pages/overview.js';
import { PoolsPage } from './pages/pools.js';
import { SchedulersPage } from './pages/schedulers.js';
import { ServicePage } from './pages/service.js';
import { ServicesPage } from './pages/services.js';
import { SharesPage } from './pages/shares.js';
import { TaskPage, TasksPage } from './pages/tasks.js';

const always = () => true;
const managed = (pulse) => pulse.clusters.length > 0;

/** The entries of the navigation. Each applies to some stores, and has one or more pages. */
const SECTIONS = [
  { name: 'Overview', applies: always, pages: { '/': OverviewPage } },
  { name: 'Cluster', applies: managed, pages: { '/cluster': ClusterPage } },
  { name: 'Services', applies: managed, pages: { '/services': ServicesPage, '/service': ServicePage } },
  { name: 'Tasks', applies: managed, pages: { '/tasks': TasksPage, '/task': TaskPage } },
  { name: 'Jobs', applies: managed, pages: { '/jobs': JobsPage, '/job': JobPage } },
  { name: 'Shares', applies: managed, pages: { '/shares': SharesPage } },
  { name: 'Schedulers', applies: managed, pages: { '/schedulers': SchedulersPage } },
  { name: 'Data', applies: always, pages: { '/data': DataPage, '/key': KeyPage, '/pools': PoolsPage, '/leases': LeasesPage } },
  { name: 'Journal', applies: always, pages: { '/journal': JournalPage, '/transaction': TransactionPage } },
];

function content(section, route, pulse) {
  if (!section) {
    return h(Empty, { title: 'There is no such page', heading: 'h1' }, 'Choose one in the navigation.');
  }
  if (!section.applies(pulse)) {
    return h(Empty, { title: 'There is no cluster to show', heading: 'h1' },
      'This page appears when the store has a cluster and you may read `ecs/`. Try `./ordinal cloud up`.');
  }
  const { params } = route;
  const cluster = params.cluster ?? (pulse.clusters.includes('default') ? 'default' : pulse.clusters[0]);
  // Another thing gets a new page, so that nothing of the last one shows under its name.
  const key = JSON.stringify([pulse.historyId, route.path, cluster, params.name, params.id, params.order]);
  return h(section.pages[route.path], { key, params, cluster, pulse });
}

function App() {
  const session = useSession();
  const route = useRoute();
  useTheme();
  if (session.state === 'starting') return null;
  if (!session.pulse) return h(LoginPage, { session });
  const section = SECTIONS.find((each) => Object.hasOwn(each.pages, route.path));
  const sections = SECTIONS.filter((each) => each.applies(session.pulse));
  return h(Frame, { session, sections, section, route }, content(section, route, session.pulse));
}

render(h(App), document.getElementById('app'));
