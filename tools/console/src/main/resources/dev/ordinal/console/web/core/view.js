// Reads a view from the server, and again when the store has changed.
import { useEffect, useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { address, request } from './api.js';
import { useSession } from './session.js';

/** After a read, a view rests this many times as long, so a costly one is read less often. */
const REST_FACTOR = 20;
const REST_MILLIS_MAX = 5000;

/** A view that reads much of the journal rests longer, and without a limit. */
const COSTLY_REST_FACTOR = 50;

/** Has one request in flight at most. While a slider moves, only its latest position is read. */
class Reader {
  #show;
  #wanted;
  #isReading = false;
  #isStale = false;
  #isCostly = false;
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
    if (url && !this.#isReading) this.#fetch(url);
  }

  /** Reads again after the rest. */
  refresh(isCostly = this.#isCostly) {
    this.#isCostly = isCostly;
    if (this.#isReading) {
      this.#isStale = true;
      return;
    }
    const rest = isCostly ? COSTLY_REST_FACTOR * this.#took : Math.min(REST_MILLIS_MAX, REST_FACTOR * this.#took);
    this.#timer ??= setTimeout(() => this.read(this.#wanted), this.#endedAt + rest - performance.now());
  }

  async #fetch(url) {
    const start = performance.now();
    this.#isReading = true;
    this.#isStale = false;
    try {
      const text = await request(url);
      if (text !== this.#text) [this.#text, this.#data] = [text, JSON.parse(text)];
      this.#dataUrl = url;
      this.#show({ url, data: this.#data });
    } catch (problem) {
      const isPassing = problem.reason === 'OFFLINE' || problem.reason === 'UNAVAILABLE';
      this.#show({ url, problem, isPassing, data: isPassing && this.#dataUrl === url ? this.#data : undefined });
    }
    this.#endedAt = performance.now();
    this.#took = this.#endedAt - start;
    this.#isReading = false;
    if (this.#wanted !== url) this.read(this.#wanted);
    else if (this.#isStale) this.refresh();
  }
}

/**
 * Returns `{ data, problem, isLoading }`. The last data stays while the next is read.
 * `refresh` says when to read again: when the mirror of the 'clusters' has changed, after any
 * 'commit', the same but 'seldom', on each 'beat', or 'never'. A past moment is read once.
 */
export function useView(name, params = {}, refresh = 'clusters') {
  const { pulse, beat } = useSession();
  const [shown, show] = useState({});
  const reader = useMemo(() => new Reader(show), []);
  const url = address(name, params);
  const commit = `${pulse?.order} ${pulse?.version}`;
  const triggers = { clusters: pulse?.version, commit, seldom: commit, beat, never: 0 };
  const trigger = shown.isPassing ? beat : triggers[params.at ? 'never' : refresh];
  const first = useMemo(() => ({ trigger }), [url]);
  useLayoutEffect(() => {
    reader.read(url);
    return () => reader.read(null);
  }, [url]);
  useEffect(() => {
    if (trigger !== first.trigger) reader.refresh(refresh === 'seldom');
    first.trigger = trigger;
  }, [trigger]);
  return { data: shown.data, problem: shown.problem, isLoading: shown.url !== url };
}
