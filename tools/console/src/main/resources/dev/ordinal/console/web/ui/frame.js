// What surrounds every page: the navigation, the state of the store, and the viewer.
import { useEffect, useRef } from 'preact/hooks';
import { hasSession } from '../core/api.js';
import { extras } from '../core/extras.js';
import { counted, number } from '../core/format.js';
import { tags } from '../core/html.js';
import { link } from '../core/route.js';
import { logOut } from '../core/session.js';
import { toggleTheme } from '../core/theme.js';
import { icon } from './icons.js';
import { notice } from './states.js';

const { a, button, div, header, img, main, nav, span, strong } = tags;

function storeState({ state, pulse }) {
  if (state === 'offline') return ['bad', 'Console offline', 'Trying again'];
  if (!pulse.answered) return ['bad', 'Store unreachable', 'Trying again'];
  const order = `Order ID ${number((pulse.latest ?? pulse).order)}`; // as on the time bar
  return pulse.leader ? ['good', `Replica ${pulse.leader} leads`, order] : ['warn', 'No leader', order];
}

/** What every page must say, because its own data does not show it. The overview has the details. */
function warning({ state, pulse }, route) {
  if (state === 'offline') return notice('bad', 'The console is offline', 'This page shows what it read last.');
  if (route.path === '/' || pulse.replicasDown === 0) return null;
  const effect = pulse.leader ? `The store still commits: replica ${pulse.leader} leads.` : 'Nothing commits until the store has a leader.';
  return notice(pulse.leader ? 'warn' : 'bad', `No answer from ${counted(pulse.replicasDown, 'replica')} of the store`, effect, '#/');
}

export function Frame({ session, sections, section, route, children }) {
  const content = useRef();
  const shownPath = useRef(route.path);
  useEffect(() => {
    if (shownPath.current === route.path) return;
    shownPath.current = route.path;
    content.current.focus({ preventScroll: true });
    scrollTo(0, 0);
  }, [route.path]);
  const [tone, title, detail] = storeState(session);
  return div({ class: 'frame' },
    header({ class: 'side' },
      button({ class: 'skip', onClick: () => content.current.focus() }, 'Skip to the page'),
      a({ class: 'brand', href: '#/' }, img({ src: '/icon.svg', alt: '' }), 'Ordinal'),
      extras.sideControl(session.pulse, route, section),
      nav({ 'aria-label': 'Pages' }, sections.map((each) =>
        a({ href: link(Object.keys(each.pages)[0]), 'aria-current': each === section ? 'page' : null },
          icon(each.name, each.strokes), each.name))),
      session.mode === 'LOGIN' && div({ class: 'viewer' },
        span({ title: session.pulse.identity }, session.pulse.identity),
        hasSession() && button({ class: 'quiet', onClick: logOut }, 'Log out')),
      div({ class: 'foot' },
        div({ class: `store ${tone}` }, strong({ role: 'status' }, title), span(detail)),
        button({ class: 'quiet square', 'aria-label': 'Switch between light and dark', onClick: toggleTheme },
          icon('theme')))),
    main({ ref: content, tabIndex: -1 }, warning(session, route), children));
}
