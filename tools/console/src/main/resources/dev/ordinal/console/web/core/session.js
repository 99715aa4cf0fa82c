// Who the viewer is, and the pulse of the store, which the server pushes once a second.
import { follow, get, post } from '/core/api.js';
import { shared } from '/core/state.js';

const RETRY_MILLIS = 2000;

/** `state` is starting, live, offline or locked. `beat` counts the pulses. */
const session = shared({ state: 'starting', beat: 0 });
let closeStream = () => {};
let retry;

export const useSession = session.use;

const update = (fields) => session.set({ ...session.get(), ...fields });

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
    const { login, session: hasCookie, pulse, message } = await get('entry');
    stop();
    update({ state: pulse ? 'live' : 'locked', login, hasCookie, pulse, message });
    if (pulse && !document.hidden) {
      const onPulse = (next) => update({ pulse: next, beat: session.get().beat + 1 });
      closeStream = follow('live', {}, onPulse, enterLater);
    }
  } catch (problem) {
    update({ state: 'offline', message: problem.message });
    enterLater();
  }
}

export async function logIn(token) {
  await post('login', { token });
  await enter();
}

export async function logOut() {
  stop();
  await post('logout').finally(enter);
}

document.addEventListener('visibilitychange', () => (document.hidden ? stop() : enter()));
enter();
