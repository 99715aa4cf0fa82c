// Requests to the console's server.

/** The session is no cookie, because a browser would send that to every port of this host. */
const SESSION = 'ordinal-session';

/** A failed request. Its reason is one of the server's, or OFFLINE. */
class Problem extends Error {
  constructor({ reason, message }) {
    super(message);
    this.reason = reason;
  }
}

const OFFLINE = { reason: 'OFFLINE', message: 'The console does not answer. Check that its program still runs.' };

export const hasSession = () => localStorage.getItem(SESSION) !== null;

/** Without an ID, it forgets the session. */
export const keepSession = (id) => (id ? localStorage.setItem(SESSION, id) : localStorage.removeItem(SESSION));

/** The query of an address. Parameters without a value are left out. */
export function query(params) {
  const given = Object.entries(params).filter(([, value]) => (value ?? '') !== '');
  return given.length ? `?${new URLSearchParams(given)}` : '';
}

export const address = (name, params = {}) => `/api/${name}${query(params)}`;

const offline = () => {
  throw new Problem(OFFLINE);
};

async function send(url, options = {}) {
  const headers = { ...options.headers, ...(hasSession() && { 'Ordinal-Session': localStorage.getItem(SESSION) }) };
  const response = await fetch(url, { ...options, headers }).catch(offline);
  if (response.ok) return response;
  const text = await response.text().catch(offline);
  const isJson = response.headers.get('Content-Type') === 'application/json';
  throw new Problem(isJson ? JSON.parse(text) : { reason: 'UNAVAILABLE', message: text });
}

/** The text of an answer. */
export const request = async (url, options) => (await send(url, options)).text().catch(offline);

export const get = async (name, params) => JSON.parse(await request(address(name, params)));

export const post = async (name, fields = {}) =>
  JSON.parse(await request(address(name), {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify(fields),
  }));

/** Reads server-sent events until their end. EventSource could not send the session's header. */
async function readEvents(response, onMessage) {
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  let rest = '';
  for (;;) {
    const { done, value } = await reader.read().catch(offline);
    if (done) offline();
    const events = (rest + value).split('\n\n');
    rest = events.pop();
    for (const [, type, data] of events.map((event) => /^event: (\w+)\ndata: (.*)$/s.exec(event))) {
      if (type === 'end') return;
      if (type === 'problem') throw new Problem(JSON.parse(data));
      onMessage(JSON.parse(data));
    }
  }
}

/**
 * Follows a stream until it ends, and returns the function that closes it. `onEnd` gets the
 * problem, or nothing after the regular end.
 */
export function follow(name, params, onMessage, onEnd) {
  const closer = new AbortController();
  send(address(name, params), { signal: closer.signal })
    .then((response) => readEvents(response, onMessage))
    .then(() => onEnd(), (problem) => closer.signal.aborted || onEnd(problem));
  return () => closer.abort();
}
