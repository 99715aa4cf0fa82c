// Who the viewer is, and the pulse of the store, which the server pushes once a second.
import { follow, get, keepSession, post } from './api.js';
import { shared } from './state.js';

const RETRY_MILLIS = 2000;

/** `state` is starting, live, offline or locked. `beat` counts the pulses. */
const session = shared({ state: 'starting', beat: 0, isHidden: document.hidden });
let closeStream = () => {};
let retry;

export const useSession = session.use;

const update = (fields) => session.set({ ...session.get(), ...fields });

const onPulse = (pulse) => update({ pulse, beat: session.get().beat + 1 });

function stop() {
  closeStream();
  clearTimeout(retry);
}

function enterLater() {
  stop();
  retry = setTimeout(enter, RETRY_MILLIS);
}

/** A hidden tab has no stream: it costs nothing, and leaves its connection to other tabs. */
async function enter() {
  try {
    const { mode, pulse, message } = await get('entry');
    stop();
    update({ state: pulse ? 'live' : 'locked', mode, message });
    onPulse(pulse);
    if (pulse && !document.hidden) closeStream = follow('live', {}, onPulse, enterLater);
  } catch (problem) {
    update({ state: 'offline', message: problem.message });
    enterLater();
  }
}

export async function logIn(token) {
  keepSession((await post('login', { token })).session);
  await enter();
}

export async function logOut() {
  stop();
  await post('logout').finally(() => {
    keepSession(null);
    enter();
  });
}

/** Takes the secret out of the printed address, so that a link that is passed on lacks it. */
function takeLinkSecret() {
  const [, secret] = /^\?session=(\w+)/.exec(location.search) ?? [];
  if (!secret) return;
  keepSession(secret);
  history.replaceState(null, '', `/${location.hash}`);
}

document.addEventListener('visibilitychange', () => {
  update({ isHidden: document.hidden });
  if (document.hidden) stop();
  else enter();
});
takeLinkSecret();
enter();
