// The panel of the Cluster page about one instance.
import { useEffect, useRef, useState } from 'preact/hooks';
import { counted, share, shortId } from '../core/format.js';
import { h, tags } from '../core/html.js';
import { change } from '../core/route.js';
import { useView } from '../core/view.js';
import { Action } from '../ui/action.js';
import { icon } from '../ui/icons.js';
import { badge, facts, meter } from '../ui/parts.js';
import { loaded, notice } from '../ui/states.js';
import { pager, table } from '../ui/table.js';
import { groupLink, taskLink } from '../ui/task-list.js';
import { USES } from '../ui/uses.js';

const { aside, button, details, div, h2, h3, summary } = tags;

const TASKS = [['Task', taskLink], ['Group', (task) => groupLink(task.group), 'text'], ['State', (task) => badge(task.state)]];

function action(page, { id, state, draining }) {
  const request = { cluster: page.cluster, id, action: draining ? 'activate' : 'drain' };
  return div({ class: 'subject spread' }, badge(state),
    h(Action, { key: request.action, name: draining ? 'Activate' : 'Drain', request, isDangerous: !draining, page }));
}

function gpuMemory({ 'ecs.ordinal.gpu-memory': mib }) {
  return mib && `${mib} MiB each`;
}

function fitNotice(definition, obstacle) {
  return obstacle ? notice('warn', `${definition} does not fit here`, obstacle) : notice('good', `${definition} fits here`);
}

export function InstancePanel({ page, hasFit }) {
  const { cluster, params: { at, instance: id, fit: definition } } = page;
  const panel = useRef();
  const [offset, setOffset] = useState(0);
  const view = useView('instance', { cluster, at, id, offset, fit: definition });
  useEffect(() => panel.current.focus(), []);
  const close = () => change({ instance: null });
  const onKeyDown = (event) => event.key === 'Escape' && !event.target.closest('dialog') && close();
  return aside({ ref: panel, class: 'card panel', tabIndex: -1, 'aria-label': 'Instance', onKeyDown },
    div({ class: 'subject spread' },
      h2({ class: 'mono' }, shortId(view.data?.tile.name ?? id)),
      button({ class: 'quiet square', 'aria-label': 'Close', onClick: close }, icon('close'))),
    loaded(view, ({ tile, draining, attributes, gpus, tasks, obstacle, quarantines }) => [
      action(page, { ...tile, draining }),
      quarantines.map((text) => notice('warn', 'Quarantine', text)),
      hasFit && fitNotice(definition, obstacle),
      [['CPU', 'cpu'], ['Memory', 'memory'], ['GPU', 'gpu']].filter(([, resource]) => tile[resource].total > 0)
        .map(([name, resource]) => meter(name, share(tile[resource]), USES[resource](tile[resource]))),
      gpus.length > 1 && details(summary('Each GPU'),
        div({ class: 'stack' }, gpus.map((gpu) => meter(gpu.id, 1 - gpu.freeMilli / 1000)))),
      facts([['GPU model', attributes['ordinal.gpu-model']], ['GPU memory', gpuMemory(attributes)],
        ['Zone', tile.zone], ['Type', tile.type], ['ID', tile.id !== tile.name && tile.id]]),
      h3(counted(tile.tasks, 'task')),
      tile.tasks > 0 && div({ class: 'bleed' },
        table('Tasks of the instance', TASKS, tasks.items),
        pager(tasks, setOffset)),
      details(summary(counted(Object.keys(attributes).length, 'attribute')),
        div({ class: 'attributes' }, facts(Object.entries(attributes).map(([name, value]) => [name, value || 'present'])))),
    ]));
}
