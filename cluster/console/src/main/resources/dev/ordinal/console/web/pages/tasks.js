import { NONE, duration, number, shortId, time } from '../core/format.js';
import { h, tags } from '../core/html.js';
import { link } from '../core/route.js';
import { useView } from '../core/view.js';
import { Action } from '../ui/action.js';
import { Diagnosis } from '../ui/diagnosis.js';
import { Logs } from '../ui/logs.js';
import { Heading, badge, card, facts, keyLink } from '../ui/parts.js';
import { loaded } from '../ui/states.js';
import { table } from '../ui/table.js';
import { TaskList, groupLink, health, instanceLink } from '../ui/task-list.js';
import { useTaskUse } from '../ui/task-use.js';
import { ClusterTime } from '../ui/cluster-time.js';

const { span, strong } = tags;

const CONTAINERS = [
  ['Container', (container) => strong(container.name), 'text'],
  ['State', (container) => span({ class: 'badges' }, badge(container.state), health(container.health))],
  ['Image', (container) => span({ class: 'mono' }, container.image ?? NONE), 'wide text'],
  ['Ports', (container) => container.ports.join(', ') || NONE, 'wide text'],
  ['Checks', (container) => span({ class: 'mono' }, container.checks.join(', ') || NONE), 'wide text'],
  ['Reason', (container) => container.reason ?? NONE, 'wide text'],
  ['Exit code', (container) => container.exitCode ?? NONE, 'number'],
];

function sizeFacts(task, use) {
  const when = task.stoppedAt ? 'at its peak' : 'used';
  const amounts = (used, reserved, unit) =>
    [used == null ? 'Use unknown' : `${used} ${unit} ${when}`, reserved && `${reserved} ${unit} reserved`].filter(Boolean).join(', ');
  return [
    ['CPU', amounts(use.cpu, task.cpu, 'units')],
    ['Memory', amounts(use.memory, task.memory, 'MiB')],
    ['Processor time', task.used?.cpuMillis == null ? null : duration(task.used.cpuMillis)],
    ['Busy GPUs', use.gpuMilli == null ? null : number(use.gpuMilli / 1000)],
    ['Memory of GPUs', use.gpuMemory == null ? null : `${use.gpuMemory} MiB ${when}`],
  ];
}

export const TasksPage = ({ cluster, params, pulse }) => [
  h(Heading, { title: 'Tasks', about: `The tasks of the cluster “${cluster}”, the newest first. Archived ones follow below.` }),
  h(ClusterTime, { cluster, params, pulse }),
  !params.at && h(Diagnosis, { cluster, name: 'scheduler:run-task' }),
  h(TaskList, { cluster, params }),
];

export function TaskPage(page) {
  const { cluster, params, pulse } = page;
  const { at, id = '' } = params;
  const view = useView('task', { cluster, at, id });
  const state = view.data?.task.state;
  const useOf = useTaskUse(cluster, view.data ? [view.data.task] : [], at);
  return [
    h(Heading, { title: `Task ${shortId(id)}`, parent: ['Tasks', link('/tasks')], state },
      (state === 'RUNNING' || state === 'PENDING')
        && h(Action, { name: 'Stop', request: { action: 'stop', cluster, id }, share: view.data.share, isDangerous: true, page })),
    h(ClusterTime, { cluster, params, pulse }),
    loaded(view, ({ task, key, share, address, startedBy, gpus, containers }) => [
      !at && h(Diagnosis, { cluster, name: `task:${id}` }),
      card({}, facts([
        ['Definition', task.definition],
        ['Group', groupLink(task.group)],
        ['Owner', share],
        ['Instance', instanceLink(task)],
        ['Address', address],
        ...sizeFacts(task, useOf(task)),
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
