// What tasks really use, beside what they have asked for.
import { useEffect, useState } from 'preact/hooks';
import { follow } from '../core/api.js';
import { useSession } from '../core/session.js';

const PAUSE_MILLIS = 5000;

/** The first request waits, so that a list which changes quickly asks no agent. */
const DELAY_MILLIS = 500;

/**
 * Returns a function from one of `tasks` to its CPU units, MiB and GPUs: now, or at its peak if it has stopped.
 * What is unknown is undefined. A page of the past has no present use.
 */
export function useTaskUse(cluster, tasks, at) {
  const [samples, setSamples] = useState([]);
  const { isHidden } = useSession();
  const id = at ? '' : tasks.filter((task) => task.state === 'RUNNING').map((task) => task.id).join(',');
  useEffect(() => {
    if (isHidden || !id) return undefined;
    let timer;
    let close;
    const ask = () => {
      close = follow('usage', { cluster, id }, setSamples, (problem) => {
        if (problem) setSamples([]);
        timer = setTimeout(ask, PAUSE_MILLIS);
      });
    };
    timer = setTimeout(ask, DELAY_MILLIS);
    return () => {
      close?.();
      clearTimeout(timer);
    };
  }, [cluster, id, isHidden]);
  return (task) => {
    const now = !at && task.state === 'RUNNING' && samples.find((each) => each.task === task.id);
    const used = task.used ?? {};
    return now
      ? { cpu: now.cpu, memory: Math.ceil(now.memoryBytes / 2 ** 20), gpuMilli: now.gpu?.lacksLoad ? undefined : now.gpu?.milli, gpuMemory: now.gpu?.memory }
      : { cpu: used.peakCpu, memory: used.peakMemory, gpuMilli: used.meanGpuMilli, gpuMemory: used.peakGpuMemory };
  };
}
