// Requests to the console's server.

/** A failed request. Its reason is one of the server's, or OFFLINE. */
export class Problem extends Error {
  constructor({ reason, message }) {
    super(message);
    this.reason = reason;
  }
}

export const OFFLINE = {
  reason: 'OFFLINE',
  message: 'The console does not answer. Check that its program still runs; this page keeps trying.',
};

/** The query of an address. Parameters without a value are left out. */
export function query(params) {
  const given = Object.entries(params).filter(([, value]) => (value ?? '') !== '');
  return given.length ? `?${new URLSearchParams(given)}` : '';
}

export const address = (name, params = {}) => `/api/${name}${query(params)}`;

/** The text of an answer. */
export async function request(url, options) {
  let response;
  let text;
  try {
    response = await fetch(url, options);
    text = await response.text();
  } catch {
    throw new Problem(OFFLINE);
  }
  if (response.ok) return text;
  const isJson = response.headers.get('Content-Type') === 'application/json';
  throw new Problem(isJson ? JSON.parse(text) : { reason: 'UNAVAILABLE', message: text });
}

export const get = async (name, params) => JSON.parse(await request(address(name, params)));

export const post = (name, fields = {}) =>
  request(address(name), {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify(fields),
  });

/**
 * Follows a stream until it ends, and returns the function that closes it. `onEnd` gets the
 * problem, or nothing after the regular end.
 */
export function follow(name, params, onMessage, onEnd) {
  const source = new EventSource(address(name, params));
  const end = (problem) => {
    source.close();
    onEnd(problem);
  };
  source.addEventListener('message', (event) => onMessage(JSON.parse(event.data)));
  source.addEventListener('problem', (event) => end(JSON.parse(event.data)));
  source.addEventListener('end', () => end());
  source.addEventListener('error', () => end(OFFLINE));
  return () => source.close();
}
