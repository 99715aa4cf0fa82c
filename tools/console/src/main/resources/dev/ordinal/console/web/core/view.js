// Reads a view from the server, and again when the store has changed.
import { useEffect, useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { address, request } from './api.js';
import { useSession } from './session.js';

/** A view rests this many times as long as it took to read and draw, so a large one is read less often. */
const REST_FACTOR = 10;

const REST_MILLIS_USUAL = 1000;

/** A view that takes longer than the usual rest also rests as long as it takes, up to this limit. */
const REST_MILLIS_MAX = 5000;

/** A live view says so if it lags more than this. */
const LAG_MILLIS_MAX = 3000;

const restAfter = (took) => Math.min(REST_MILLIS_MAX, Math.max(took, Math.min(REST_MILLIS_USUAL, REST_FACTOR * took)));

/** A frame that comes later than this was held back, as in a hidden tab. */
const DRAWING_MILLIS_MAX = 100;

const isPast = (url) => /[?&](at|since)=/.test(url);

/**
 * Has one request in flight at most. While a slider moves, only its latest position is read. A
 * past moment can take long, so the present does not wait for one.
 */
class Reader {
  #show;
  #wanted;
  #isReading = false;
  #closerOfPast;
  #isStale = false;
  #timer;
  #endedAt = 0;
  #took = 0;
  #dataUrl;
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
    if (url && !isPast(url)) this.#closerOfPast?.abort();
    if (url && !this.#isReading) this.#fetch(url);
  }

  /** Reads again after the rest. */
  refresh() {
    if (this.#isReading) {
      this.#isStale = true;
      return;
    }
    this.#timer ??= setTimeout(() => this.read(this.#wanted), this.#endedAt + restAfter(this.#took) - performance.now());
  }

  async #fetch(url) {
    const start = performance.now();
    this.#isReading = true;
    this.#isStale = false;
    this.#closerOfPast = isPast(url) ? new AbortController() : undefined;
    const signal = this.#closerOfPast?.signal;
    let hasFailed = false;
    try {
      const text = await request(url, { signal });
      if (text !== this.#text) [this.#text, this.#data] = [text, JSON.parse(text)];
      const took = performance.now() - start;
      // A first reading may have loaded what later ones find ready.
      const lag = this.#dataUrl === url ? took + restAfter(took) : 0;
      this.#dataUrl = url;
      this.#show({ url, data: this.#data, lagMillis: lag > LAG_MILLIS_MAX ? lag : undefined });
    } catch (problem) {
      const isPassing = problem.reason === 'OFFLINE' || problem.reason === 'UNAVAILABLE';
      const data = isPassing && this.#dataUrl === url ? this.#data : undefined;
      if (!signal?.aborted) this.#show({ url, problem, isPassing, data });
      hasFailed = true;
    }
    this.#endedAt = performance.now();
    // A timeout says nothing about the cost of a view.
    this.#took = hasFailed ? 0 : this.#endedAt - start;
    requestAnimationFrame(() => setTimeout(() => {
      if (!hasFailed) this.#took = Math.min(performance.now() - start, this.#took + DRAWING_MILLIS_MAX);
    }));
    this.#isReading = false;
    if (this.#wanted !== url || signal?.aborted) this.read(this.#wanted);
    else if (this.#isStale) this.refresh();
  }
}

/**
 * Returns `{ data, problem, isLoading, lagMillis }`. The last data stays while the next is read.
 * `refresh` says when to read again: when the server's 'mirror' has changed, after any
 * 'commit', on each 'beat', or 'never'. A past moment is read once.
 */
export function useView(name, params = {}, refresh = 'mirror') {
  const { pulse, beat } = useSession();
  const [shown, show] = useState({});
  const reader = useMemo(() => new Reader(show), []);
  const url = address(name, params);
  const commit = `${pulse?.order} ${pulse?.latest?.order} ${pulse?.version}`;
  const triggers = { mirror: pulse?.version, commit, beat, never: 0 };
  const trigger = shown.isPassing ? beat : triggers[params.at ? 'never' : refresh];
  const first = useMemo(() => ({ trigger }), [url]);
  useLayoutEffect(() => {
    reader.read(url);
    return () => reader.read(null);
  }, [url]);
  useEffect(() => {
    if (trigger !== first.trigger) reader.refresh();
    first.trigger = trigger;
  }, [trigger]);
  return { data: shown.data, problem: shown.problem, isLoading: shown.url !== url, lagMillis: shown.lagMillis };
}
