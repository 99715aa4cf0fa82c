// What a page shows instead of its data: that it loads, that there is none, or what went wrong.
import { duration } from '../core/format.js';
import { h, prose, tags } from '../core/html.js';
import { change } from '../core/route.js';
import { icon } from './icons.js';

const { a, button, div, p, strong } = tags;

const TITLES = {
  FORBIDDEN: 'You may not see this',
  NOT_FOUND: 'Not found',
  NOT_LOGGED_IN: 'Your session has ended',
  GONE: 'The store does not retain this moment',
  NOT_REACHED: 'This moment lies in the future',
  INVALID: 'This cannot be shown',
  UNAVAILABLE: 'Not available right now',
  OFFLINE: 'The console is offline',
};

export const Empty = ({ title, heading = 'strong', children }) =>
  div({ class: 'empty' }, h(heading, null, title), p(typeof children === 'string' ? prose(children) : children));

export const notice = (tone, title, text, href) =>
  div({ class: `notice ${tone}` }, icon(tone === 'good' ? 'check' : 'alert'),
    div(href ? a({ href }, strong(title)) : strong(title), text && p(text)));

function failure({ reason, message }) {
  return div({ role: 'alert', class: 'empty' },
    strong(TITLES[reason]),
    p(reason === 'GONE' ? prose('Choose another one. `./ordinal journal --help` shows how to keep more history.') : message),
    (reason === 'GONE' || reason === 'NOT_REACHED')
      && button({ onClick: () => change({ at: null, since: null, through: null }) }, 'Back to the present'));
}

/** Shows the result of `useView`, by `render(data)` once there is data. */
export function loaded({ data, problem, isLoading, lagMillis }, render) {
  if (data === undefined) {
    return problem ? failure(problem) : div({ class: 'loading', role: 'status', 'aria-busy': 'true' }, 'Loading…');
  }
  return div({ class: 'stack view', 'aria-busy': String(isLoading) },
    problem && notice('warn', 'This may be out of date', problem.message),
    render(data),
    lagMillis && p({ class: 'note lag' }, `This view is slow to read, so it can lag by ${duration(lagMillis)}.`));
}
