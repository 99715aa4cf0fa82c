// The live output of a task, or of all tasks of a service or a job.
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { follow } from '../core/api.js';
import { shortId, timeOfDay } from '../core/format.js';
import { tags } from '../core/html.js';
import { useSession } from '../core/session.js';
import { card } from './parts.js';

const { button, div, span } = tags;

const LINES_MAX = 1000;

const line = ({ id, time, task, container, source, text }, namesTasks) =>
  div({ key: id, class: source === 'NOTICE' ? 'remark' : source.toLowerCase() },
    span({ class: 'origin' }, timeOfDay(time), ' ', namesTasks ? shortId(task) : container), span(text));

function status(end, isEmpty) {
  if (end?.problem) return end.problem.message;
  if (!isEmpty) return null;
  return end ? 'There is no output.' : 'Waiting for output…';
}

export function Logs({ cluster, name, namesTasks }) {
  const box = useRef();
  const isAtEnd = useRef(true);
  const [lines, setLines] = useState([]);
  const [end, setEnd] = useState();
  const [attempt, setAttempt] = useState(0);
  const { isHidden } = useSession();
  useEffect(() => {
    if (isHidden) return undefined;
    let count = 0;
    setLines([]);
    setEnd(undefined);
    const add = (batch) => {
      const rendered = batch.map((each) => line({ ...each, id: count++ }, namesTasks));
      setLines((old) => [...old, ...rendered].slice(-LINES_MAX));
    };
    return follow('logs', { cluster, name }, add, (problem) => setEnd({ problem }));
  }, [cluster, name, attempt, isHidden]);
  useLayoutEffect(() => {
    if (isAtEnd.current) box.current.scrollTop = box.current.scrollHeight;
  }, [lines]);
  const onScroll = ({ target }) => {
    isAtEnd.current = target.scrollHeight - target.scrollTop - target.clientHeight < 20;
  };
  const note = status(end, lines.length === 0);
  return card({
    title: 'Logs',
    about: end ? 'The output has ended.' : 'Live. Scroll up to stop following.',
    tools: end && button({ onClick: () => setAttempt(attempt + 1) }, 'Read again'),
    flush: true,
  }, div({ ref: box, class: 'logs', role: 'log', 'aria-live': 'off', 'aria-label': 'Logs', tabIndex: 0, onScroll },
    lines, note && div({ class: 'status' }, note)));
}
