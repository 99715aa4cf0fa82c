// The time bar of a page about a cluster.
import { useState } from 'preact/hooks';
import { bytes, counted, number } from '../core/format.js';
import { h, tags } from '../core/html.js';
import { Changes } from './changes.js';
import { TimeBar } from './time-bar.js';

/** Says why the clusters are slow to read at a moment. */
function slowness({ history: index, oldest }, order) {
  if (!index || order >= index.oldest) return null;
  const slow = `Moments before order ID ${number(index.oldest)} can take seconds to load`;
  return index.growing
    ? `${slow}: the console has ${counted(index.oldest - oldest.order, 'transaction')} left to index.`
    : `${slow}: the history index is limited to ${bytes(index.bytesMax)}. A console with a larger heap reaches further.`;
}

export function ClusterTime({ cluster, params, pulse, compares }) {
  const [showsChanges, setShowsChanges] = useState(false);
  const toggle = () => setShowsChanges(!showsChanges);
  return h(TimeBar, {
    params,
    pulse,
    compares,
    tool: tags.button({ class: 'quiet', 'aria-expanded': String(showsChanges), onClick: toggle }, 'Who did what'),
    panel: showsChanges && h(Changes, { cluster, at: params.at, oldest: pulse.oldest }),
    explain: (order) => slowness(pulse, order),
  });
}
