// Ended tasks or jobs that have left memory. They are read from the store once, and not kept current.
import { useEffect, useState } from 'preact/hooks';
import { useView } from '../core/view.js';
import { card } from './parts.js';
import { pager } from './table.js';

/** Shows nothing while the archive has no such rows. `list` draws one page of them. */
export function Archived({ name, query, title, about, list }) {
  const [offset, turn] = useState(0);
  useEffect(() => turn(0), [JSON.stringify(query)]);
  const { data } = useView(name, { ...query, offset }, 'never');
  if (!data?.total) return null;
  const mayHaveMore = data.total >= data.offset + 2 * data.size;
  return card({ title, about, flush: true }, list(data.items), pager(data, turn, mayHaveMore ? Infinity : data.total));
}
