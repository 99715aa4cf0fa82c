// The console: asks who the viewer is, and shows the login or the page of the address.
import { render } from 'preact';
import { extras } from './core/extras.js';
import { h } from './core/html.js';
import { useRoute } from './core/route.js';
import { useSession } from './core/session.js';
import { useTheme } from './core/theme.js';
import { Frame } from './ui/frame.js';
import { Empty } from './ui/states.js';
import { DataPage } from './pages/data.js';
import { JournalPage, TransactionPage } from './pages/journal.js';
import { KeyPage } from './pages/key.js';
import { LeasesPage } from './pages/leases.js';
import { LoginPage } from './pages/login.js';
import { OverviewPage } from './pages/overview.js';
import { PoolMapPage } from './pages/pool-map.js';
import { PoolsPage } from './pages/pools.js';
import { WaitingPage } from './pages/waiting.js';

/** The entries of the navigation. Each has one or more pages. */
const allSections = () => [
  { name: 'Overview', pages: { '/': OverviewPage } },
  ...extras.sections,
  { name: 'Pool map', pages: { '/pool-map': PoolMapPage } },
  { name: 'Waiting', pages: { '/waiting': WaitingPage } },
  { name: 'Data', pages: { '/data': DataPage, '/key': KeyPage, '/pools': PoolsPage, '/leases': LeasesPage } },
  { name: 'Journal', pages: { '/journal': JournalPage, '/transaction': TransactionPage } },
];

const applies = (section, pulse) => section.applies?.(pulse) ?? true;

function content(section, route, pulse) {
  if (!section) {
    return h(Empty, { title: 'There is no such page', heading: 'h1' }, 'Choose one in the navigation.');
  }
  if (!applies(section, pulse)) return h(section.absent);
  const { params } = route;
  const properties = extras.pageProperties(params, pulse);
  // Another thing gets a new page, so that nothing of the last one shows under its name.
  const key = JSON.stringify([pulse.historyId, route.path, properties, params.name, params.id, params.order]);
  return h(section.pages[route.path], { key, params, pulse, ...properties });
}

function App() {
  const session = useSession();
  const route = useRoute();
  useTheme();
  if (session.state === 'starting') return null;
  if (!session.pulse) return h(LoginPage, { session });
  const all = allSections();
  const section = all.find((each) => Object.hasOwn(each.pages, route.path));
  const sections = all.filter((each) => applies(each, session.pulse));
  return h(Frame, { session, sections, section, route }, content(section, route, session.pulse));
}

export function start(additions = {}) {
  Object.assign(extras, additions);
  render(h(App), document.getElementById('app'));
}
