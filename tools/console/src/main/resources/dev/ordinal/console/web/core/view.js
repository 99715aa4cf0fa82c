// Reads a view from the server, and again when the store has changed.
import { useEffect, useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { address, request } from '/core/api.js';
import { useSession } from '/core/session.js';

/** After a read, a view rests this many times as long, so a costly one is read less often. */
const REST_FACTOR = 20;
const REST_MILLIS_MAX = 5000;

/** Has one request in flight at most. While a slider moves, only its latest position is read. */
class Reader {
  #show;
  #wanted;
  #isReading = false;
  #isStale = false;
  #timer;
  #restsUntil = 0;
  #text;
  #data;

  constructor(show) {
    this.#show = show;
  }

  /** Reads at once; nothing if `url` is null. */
  read(url) {
    this.#wanted = url;
    clearTimeout(this.#timer);
    this.#timer = undefined;
    if (url && !this.#isReading) this.#fetch(url);
  }

  /** Reads again after the rest. */
  refresh() {
    if (this.#isReading) {
      this.#isStale = true;
    } else {
      this.#timer ??= setTimeout(() => this.read(this.#wanted), this.#restsUntil - performance.now());
    }
  }

  async #fetch(url) {
    const start = performance.now();
    this.#isReading = true;
    this.#isStale = false;
    try {
      const text = await request(url);
      if (text !== this.#text) [this.#text, this.#data] = [text, JSON.parse(text)];
      this.#show({ url, data: this.#data });
    } catch (problem) {
      const isPassing = problem.reason === 'OFFLINE' || problem.reason === 'UNAVAILABLE';
      this.#show({ url, problem, isPassing, data: isPassing ? this.#data : undefined });
    }
    const end = performance.now();
    this.#restsUntil = end + Math.min(REST_MILLIS_MAX, REST_FACTOR * (end - start));
    this.#isReading = false;
    if (this.#wanted !== url) this.read(this.#wanted);
    else if (this.#isStale) this.refresh();
  }
}

/**
 * Returns `{ data, problem, isLoading }`. The last data stays while the next is read.
 * `refresh` says when to read again: on each 'change' of the store, on each 'beat', or 'never'.
 */
export function useView(name, params = {}, refresh = params.at ? 'never' : 'change') {
  const { pulse, beat } = useSession();
  const [shown, show] = useState({});
  const reader = useMemo(() => new Reader(show), []);
  const url = address(name, params);
  const triggers = { change: `${pulse?.order} ${pulse?.version}`, beat, never: 0 };
  const trigger = shown.isPassing ? beat : triggers[refresh];
  const first = useMemo(() => ({ trigger }), [url]);
  useLayoutEffect(() => {
    reader.read(url);
    return () => reader.read(null);
  }, [url]);
  useEffect(() => {
    if (trigger !== first.trigger) reader.refresh();
    first.trigger = trigger;
  }, [trigger]);
  return { data: shown.data, problem: shown.problem, isLoading: shown.url !== url };
}
