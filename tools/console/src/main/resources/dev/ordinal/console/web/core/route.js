// The address holds all that a page shows, including its moment, so every view has a link.
import { query } from './api.js';
import { extras } from './extras.js';
import { shared } from './state.js';

/** These parameters stay when the viewer goes to another page. */
const KEPT = ['at', 'since'];

/** Browsers limit how often a page may replace its address, and a slider would exceed that. */
const REPLACE_MILLIS = 150;

function read() {
  const [path, ...rest] = location.hash.slice(1).split('?');
  return { path: path || '/', params: Object.fromEntries(new URLSearchParams(rest.join('?'))) };
}

const route = shared(read());
let replacing;

addEventListener('hashchange', () => {
  clearTimeout(replacing);
  route.set(read());
});

export const useRoute = route.use;

/** The link to a page. A parameter that is null is dropped. */
export function link(path, params = {}) {
  const kept = Object.entries(route.get().params).filter(([name]) => KEPT.includes(name) || extras.kept.includes(name));
  return `#${path}${query({ ...Object.fromEntries(kept), ...params })}`;
}

/** The link to this page with other parameters. */
export const linkHere = (params) => link(route.get().path, { ...route.get().params, ...params });

/** Changes parameters of this page, without an entry in the browser's history. */
export function change(params) {
  const hash = linkHere(params);
  const { path } = route.get();
  route.set({ path, params: Object.fromEntries(new URLSearchParams(hash.slice(path.length + 1))) });
  clearTimeout(replacing);
  // A link may have been followed just before the timer, with its event still to come.
  const replaced = location.hash;
  replacing = setTimeout(() => location.hash === replaced && history.replaceState(null, '', hash), REPLACE_MILLIS);
}
