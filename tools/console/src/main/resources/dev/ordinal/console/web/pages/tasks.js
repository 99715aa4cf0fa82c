import { useEffect, useState } from 'preact/hooks';
import { follow } from '../core/api.js';
import { NONE, shortId, time } from '../core/format.js';
import { h, tags } from '../core/html.js';
import { link } from '../core/route.js';
import { useSession } from '../core/session.js';
import { useView } from '../core/view.js';
import { Action } from '../ui/action.js';
import { Diagnosis } from '../ui/diagnosis.js';
import { Logs } from '../ui/logs.js';
import { Heading, badge, card, facts, keyLink } from '../ui/parts.js';
import { loaded } from '../ui/states.js';
import { table } from '../ui/table.js';
import { TaskList, groupLink, health, instanceLink } from '../ui/task-list.js';
import { TimeBar } from '../ui/time-bar.js';

const { span, strong } = tags;

const CONTAINERS = [
  ['Container', (container) => strong(container.name), 'text'],
  ['State', (container) => span({ class: 'badges' }, badge(container.state), health(container.health))],
  ['Image', (container) => span({ class: 'mono' }, container.image ?? NONE), 'wide text'],
  ['Ports', (container) => container.ports.join(', ') || NONE, 'wide text'],
  ['Reason', (container) => container.reason ?? NONE, 'wide text'],
  ['Exit code', (container) => container.exitCode ?? NONE, 'number'],
];

const USAGE_PAUSE_MILLIS = 5000;

// What a task uses now; undefined while that is unknown.
function useUsage(cluster, id, isRunning) {
  const [usage, setUsage] = useState();
  const { isHidden } = useSession();
  useEffect(() => {
    setUsage(undefined);
    if (isHidden || !isRunning) return undefined;
    let timer;
    let close;
    const ask = () => {
      close = follow('usage', { cluster, id }, ([found]) => setUsage(found), (problem) => {
        if (problem) setUsage(undefined);
        timer = setTimeout(ask, USAGE_PAUSE_MILLIS);
      });
    };
    ask();
    return () => {
      close();
      clearTimeout(timer);
    };
  }, [cluster, id, isRunning, isHidden]);
  return usage;
}

const amounts = (used, reserved, unit) =>
  [used !== undefined && `${used} ${unit} used`, reserved && `${reserved} ${unit} reserved`].filter(Boolean).join(', ') || null;

export const TasksPage = ({ cluster, params, pulse }) => [
  h(Heading, { title: 'Tasks', about: `The tasks of the cluster “${cluster}”, the newest first. Archived ones follow below.` }),
  h(TimeBar, { cluster, params, pulse }),
  !params.at && h(Diagnosis, { cluster, name: 'scheduler:run-task' }),
  h(TaskList, { cluster, params }),
];

export function TaskPage(page) {
  const { cluster, params, pulse } = page;
  const { at, id = '' } = params;
  const view = useView('task', { cluster, at, id });
  const state = view.data?.task.state;
  const usage = useUsage(cluster, id, state === 'RUNNING' && !at);
  return [
    h(Heading, { title: `Task ${shortId(id)}`, parent: ['Tasks', link('/tasks')], state },
      (state === 'RUNNING' || state === 'PENDING')
        && h(Action, { name: 'Stop', request: { action: 'stop', cluster, id }, isDangerous: true, page })),
    h(TimeBar, { cluster, params, pulse }),
    loaded(view, ({ task, key, startedBy, cpu, memory, gpus, containers }) => [
      !at && h(Diagnosis, { cluster, name: `task:${id}` }),
      card({}, facts([
        ['Definition', task.definition],
        ['Group', groupLink(task.group)],
        ['Instance', instanceLink(task)],
        ['CPU', amounts(usage?.cpu, cpu, 'units')],
        ['Memory', amounts(usage && Math.ceil(usage.memoryBytes / 2 ** 20), memory, 'MiB')],
        ['GPUs', gpus],
        ['Health', health(task.health)],
        ['Started by', startedBy],
        ['Created', time(task.createdAt)],
        ['Started', task.startedAt && time(task.startedAt)],
        ['Stopped', task.stoppedAt && time(task.stoppedAt)],
        ['Stop reason', task.reason],
        ['Record and history', keyLink(key, id)],
      ])),
      card({ title: 'Containers', flush: true }, table('Containers', CONTAINERS, containers)),
      !at && h(Logs, { cluster, name: `task:${id}` }),
    ]),
  ];
}
