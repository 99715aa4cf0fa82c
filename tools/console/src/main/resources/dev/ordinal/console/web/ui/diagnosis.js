import { tags } from '../core/html.js';
import { useView } from '../core/view.js';
import { notice } from './states.js';

const { span } = tags;

/** Why a service or a task does not run as it should; nothing if it does. */
export function Diagnosis({ cluster, name }) {
  const { data } = useView('diagnosis', { cluster, name }, 'beat');
  if (!data?.problem) return null;
  const [first, ...rest] = data.sentences;
  return notice('warn', first, rest.length > 0 && rest.map((sentence) => span({ class: 'sentence' }, sentence)));
}
