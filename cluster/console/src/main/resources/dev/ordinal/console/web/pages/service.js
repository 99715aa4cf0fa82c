import { number, shortIds, time } from '../core/format.js';
import { h, tags } from '../core/html.js';
import { link } from '../core/route.js';
import { useView } from '../core/view.js';
import { Action } from '../ui/action.js';
import { Diagnosis, problemNotice } from '../ui/diagnosis.js';
import { Logs } from '../ui/logs.js';
import { Heading, badge, bar, card, facts } from '../ui/parts.js';
import { Empty, loaded } from '../ui/states.js';
import { TaskList } from '../ui/task-list.js';
import { ClusterTime } from '../ui/cluster-time.js';

const { div, li, p, span, strong, ul } = tags;

function deployment({ id, definition, primary, status, desired, tasks, unhealthy, createdAt }) {
  const { RUNNING: running = 0, PENDING: pending = 0, STOPPING: stopping = 0, FAILED: failed = 0 } = tasks;
  const others = Object.entries({ pending, stopping, unhealthy, failed })
    .filter(([, count]) => count > 0).map(([state, count]) => `${number(count)} ${state}`);
  const isReplaced = !primary && status.rolloutState !== 'FAILED';
  return div({ key: id, class: 'deployment' },
    div({ class: 'subject' }, strong(definition), badge(isReplaced ? 'PREVIOUS' : status.rolloutState),
      span({ class: 'note last' }, time(createdAt))),
    div({ class: 'meter' },
      span(primary ? `${number(running)} of ${number(desired)} running` : `${number(running)} still running`),
      span({ class: 'note' }, others.join(', ')),
      bar([['good', running - unhealthy], ['bad', unhealthy], ['busy', pending], ['warn', stopping]],
        Math.max(desired, running + pending + stopping))),
    status.rolloutState === 'FAILED' && p({ class: 'note' }, status.rolloutStateReason));
}

const eventList = (events, isPast) => (events.length === 0
  ? h(Empty, { title: 'No events yet' }, isPast ? 'Move the slider to a later moment.' : 'If none come, check that `./ordinal scheduler` runs.')
  : ul({ class: 'events', tabIndex: 0, 'aria-label': 'Events' }, events.map((event) =>
    li({ key: event.id }, span({ class: 'note' }, time(event.createdAt)), span(shortIds(event.message))))));

export function ServicePage(page) {
  const { cluster, params, pulse } = page;
  const { at, name } = params;
  const view = useView('service', { cluster, at, name });
  const service = view.data?.service;
  const verb = view.data?.deployments.length > 1 ? 'Is changing to' : 'Runs';
  const about = service && `${verb} ${service.definition}${service.daemon ? ' on each instance' : ''}.`;
  return [
    h(Heading, { title: name, parent: ['Services', link('/services')], state: service?.state, about },
      service && !service.daemon
        && h(Action, { name: 'Scale', request: { action: 'scale', cluster, id: name, count: service.desired }, share: service.share, page })),
    h(ClusterTime, { cluster, params, pulse }),
    loaded(view, ({ group, limits, deployments, events, waiting, addresses, scaling }) => [
      at ? problemNotice(waiting) : h(Diagnosis, { cluster, name: group }),
      card({}, facts([['Owner', service.share], ['Address', addresses.join(', ')], ['Scaling', scaling.join(', ')]])),
      div({ class: 'grid two' },
        card({
          title: 'Deployments',
          about: `A deployment keeps ${limits.minimumHealthyPercent}% to ${limits.maximumPercent}% of the desired tasks.`,
        }, div({ class: 'stack' }, deployments.map(deployment))),
        card({ title: 'Events', flush: true }, eventList(events, Boolean(at)))),
      !at && h(Logs, { cluster, name: group, namesTasks: true }),
    ]),
    // Not inside the view above, so that both are read at the same time.
    (view.data || !view.problem) && h(TaskList, { cluster, params, group: `service:${name}` }),
  ];
}
