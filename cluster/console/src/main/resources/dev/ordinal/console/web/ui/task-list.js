// Tasks as a table, with a search and a filter by state.
import { NONE, number, shortId, time, words } from '../core/format.js';
import { h, tags } from '../core/html.js';
import { change, link } from '../core/route.js';
import { useView } from '../core/view.js';
import { Archived } from './archive.js';
import { badge, card, search, segments } from './parts.js';
import { Empty, loaded } from './states.js';
import { pager, table } from './table.js';
import { useTaskUse } from './task-use.js';

const { a, div, span } = tags;

const STATES = ['RUNNING', 'PENDING', 'STOPPING', 'STOPPED', 'FAILED'];

export const taskLink = ({ id }) => a({ class: 'mono', href: link('/task', { id }) }, shortId(id));

export const instanceLink = (task) =>
  task.instance ? a({ class: 'mono', href: link('/cluster', { instance: task.instance }) }, shortId(task.instanceName)) : NONE;

/** A group, linked to its service or job if it has one. */
export function groupLink(group) {
  const [, kind, name] = /^(service|job):(.+)$/.exec(group) ?? [];
  return kind ? a({ href: link(`/${kind}`, { name }) }, group) : group;
}

export const health = (status) => (status && status !== 'UNKNOWN' ? badge(status) : null);

const columns = (group, tasks, useOf) => [
  ['Task', taskLink],
  ['State', (task) => span({ class: 'badges' }, badge(task.state), task.state === 'RUNNING' && health(task.health))],
  ...(group ? [] : [['Group', (task) => groupLink(task.group), 'text']]),
  ['Definition', (task) => task.definition, group ? 'text' : 'text wide'],
  ['Instance', instanceLink, 'wide'],
  ['Used / asked', (task) => [['cpu', 'CPU'], ['memory', 'MiB']].map(([kind, unit]) =>
    div(`${useOf(task)[kind] ?? NONE} / ${task[kind] ?? NONE} ${unit}`)), 'wide number'],
  ['Created', (task) => time(task.createdAt), 'wide'],
  ...(tasks.some((task) => task.reason) ? [['Stop reason', (task) => task.reason ?? NONE, 'text wide']] : []),
  ['Exit code', (task) => task.exitCode ?? NONE, 'number'],
];

/** With `group`, only its tasks. */
export function TaskList({ cluster, params, group }) {
  const { at, state, text, offset } = params;
  const view = useView('tasks', { cluster, at, group, state, text, offset });
  const useOf = useTaskUse(cluster, view.data?.tasks.items ?? [], at);
  const counts = view.data?.counts ?? {};
  const all = Object.values(counts).reduce((sum, count) => sum + count, 0);
  const counting = (name, count) => [name, span({ class: 'count' }, number(count ?? 0))];
  const states = STATES.filter((each) => counts[each] || each === state).map((each) => [each, counting(words(each), counts[each])]);
  const tools = [
    view.data && segments('State', [['', counting('All', all)], ...states], state ?? '', (next) => change({ state: next, offset: null })),
    search('text', 'Search by ID, group or definition', params),
  ];
  const none = text || state
    ? h(Empty, { title: 'No recent task matches' }, 'Clear the search, or choose another state.')
    : h(Empty, { title: 'No recent tasks' }, group ? 'None has started, or all are archived or expired.' : 'Start one with `aws ecs run-task`.');
  const recent = card({ title: group && 'Tasks', tools, flush: true }, loaded(view, ({ tasks }) =>
    (tasks.total ? [table('Tasks', columns(group, tasks.items, useOf), tasks.items, (task) => task.id), pager(tasks)] : none)));
  return [recent, h(Archived, {
    name: 'archived-tasks',
    query: { cluster, at, group },
    title: 'Archived tasks',
    about: 'The search and the counts above leave these out.',
    list: (tasks) => table('Archived tasks', columns(group, tasks, useOf), tasks, (task) => task.id),
  })];
}
