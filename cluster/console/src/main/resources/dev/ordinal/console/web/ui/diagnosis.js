import { useEffect, useState } from 'preact/hooks';
import { h, tags } from '../core/html.js';
import { useView } from '../core/view.js';
import { notice } from './states.js';

const { span } = tags;

/** The sentences of a problem; nothing if there are none. */
export const problemNotice = ([first, ...rest]) =>
  first && notice('warn', first, rest.length > 0 && rest.map((sentence) => span({ class: 'sentence' }, sentence)));

function Cause({ cluster, name }) {
  const { data } = useView('diagnosis', { cluster, name }, 'beat');
  return data?.problem ? problemNotice(data.sentences) : null;
}

/** Why a service or a task does not run as it should; nothing if it does. That is costly, so the page draws first. */
export function Diagnosis(subject) {
  const [isDrawn, setDrawn] = useState(false);
  useEffect(() => setDrawn(true), []);
  return isDrawn && h(Cause, subject);
}
