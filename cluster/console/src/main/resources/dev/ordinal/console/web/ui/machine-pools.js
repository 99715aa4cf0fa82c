// The machine pools of a cluster, and what their scaler has decided.
import { shortId, time } from '../core/format.js';
import { tags } from '../core/html.js';
import { linkHere } from '../core/route.js';
import { useView } from '../core/view.js';
import { problemNotice } from './diagnosis.js';
import { card } from './parts.js';
import { table } from './table.js';

const { a, div, span } = tags;

const MACHINES = [
  ['Machine', ({ name }) => span({ class: 'mono' }, name), 'text'],
  ['State', ({ state }) => state],
  ['Instance', ({ instance }) => instance && a({ class: 'mono', href: linkHere({ instance }) }, shortId(instance)), 'wide'],
];

const DECISIONS = [
  ['Decision', ({ text }) => text, 'text'],
  ['Time', ({ at }) => time(at), 'number'],
];

const poolCard = ({ provider, summary, problems, machines, decisions }) =>
  card({ title: `Pool ${provider}`, about: summary }, div({ class: 'stack' },
    problemNotice(problems),
    decisions.length > 0 && table(`Decisions of ${provider}`, DECISIONS, decisions),
    machines.length > 0 && table(`Machines of ${provider}`, MACHINES, machines, ({ name }) => name)));

/** A card for each pool; nothing if the cluster has none. */
export function MachinePools({ cluster, at }) {
  const { data } = useView('machine-pools', { cluster, at });
  return (data ?? []).map(poolCard);
}
