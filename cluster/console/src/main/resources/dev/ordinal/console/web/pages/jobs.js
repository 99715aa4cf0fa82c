import { number, time } from '../core/format.js';
import { h, prose, tags } from '../core/html.js';
import { link } from '../core/route.js';
import { useView } from '../core/view.js';
import { Archived } from '../ui/archive.js';
import { Diagnosis } from '../ui/diagnosis.js';
import { Logs } from '../ui/logs.js';
import { Heading, badge, bar, card, facts, search } from '../ui/parts.js';
import { Empty, loaded, notice } from '../ui/states.js';
import { pager, table } from '../ui/table.js';
import { TaskList } from '../ui/task-list.js';
import { ClusterTime } from '../ui/cluster-time.js';

const { a, div, span } = tags;

const progress = ({ succeeded, running, count }) =>
  div({ class: 'meter' },
    span(`${number(succeeded)} of ${number(count)} done`),
    span({ class: 'note' }, running > 0 && `${number(running)} running or pending`),
    bar([['good', succeeded], ['busy', running]], count));

const COLUMNS = [
  ['Job', ({ name }) => a({ class: 'strong', href: link('/job', { name }) }, name), 'text'],
  ['State', (job) => badge(job.state)],
  ['Tasks', progress, 'gauge'],
  ['Definition', (job) => job.definition, 'wide text'],
  ['Failures', (job) => number(job.failures), 'wide number'],
  ['Priority', (job) => job.priority, 'wide number'],
  ['Submitted', (job) => time(job.submittedAt), 'wide number'],
];

export function JobsPage({ cluster, params, pulse }) {
  const { at, text, offset } = params;
  const view = useView('jobs', { cluster, at, text, offset });
  const none = text
    ? h(Empty, { title: 'No recent job matches' }, 'Archived jobs appear below if their names begin like this.')
    : h(Empty, { title: at ? 'No jobs at this moment' : 'No jobs' }, 'Submit one with `./ordinal batch submit`.');
  return [
    h(Heading, { title: 'Jobs', about: `Work that runs to its end in the cluster “${cluster}”.` }, search('text', 'Search jobs', params)),
    h(ClusterTime, { cluster, params, pulse }),
    card({ flush: true }, loaded(view, (jobs) =>
      (jobs.total ? [table('Jobs', COLUMNS, jobs.items, (job) => job.name), pager(jobs)] : none))),
    h(Archived, {
      name: 'archived-jobs',
      query: { cluster, at, text },
      title: 'Archived jobs',
      about: 'The search finds these by the beginning of their names.',
      list: (jobs) => table('Archived jobs', COLUMNS, jobs, (job) => job.name),
    }),
  ];
}

export function JobPage({ cluster, params, pulse }) {
  const { at, name } = params;
  const view = useView('job', { cluster, at, name });
  return [
    h(Heading, { title: name, parent: ['Jobs', link('/jobs')], state: view.data?.job.state }),
    h(ClusterTime, { cluster, params, pulse }),
    loaded(view, ({ job, lacksScheduler, size, advice }) => [
      lacksScheduler && notice('warn', 'No job scheduler is running', prose('Start one with `./ordinal batch run`.')),
      !at && !lacksScheduler && !job.end && h(Diagnosis, { cluster, name: job.group }),
      card({}, div({ class: 'stack' }, progress(job), facts([
        ['Definition', job.definition],
        ['Owner', job.share],
        ['CPU of a task', size.cpu && `${number(size.cpu)} units`],
        ['Memory of a task', size.memory && `${number(size.memory)} MiB`],
        ['GPUs of a task', size.gpus],
        ['GPU models', size.gpuModels?.join(', ')],
        ['Use', advice],
        ['Tasks start', job.gang ? 'All together' : 'One by one'],
        ['Priority', String(job.priority)],
        ['Failures', number(job.failures)],
        ['Submitted', time(job.submittedAt)],
        ['Ended', job.end && time(job.end.at)],
        ['Reason', job.end?.reason],
      ]))),
      h(TaskList, { cluster, params, group: job.group }),
      !at && job.succeeded + job.running + job.failures > 0 && h(Logs, { cluster, name: job.group, namesTasks: true }),
    ]),
  ];
}
