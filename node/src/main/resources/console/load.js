// Keeps what a page shows current.
import { useEffect, useState } from 'preact/hooks';
import { noAnswer } from './api.js';

const REFRESH_MILLIS = 3000;
const STALE_MILLIS = 8000;

/**
 * @template T
 * @typedef {{data?: T, error?: Error & {status?: number}}} Loading
 */

/** Reloads everything on the page. */
export const refresh = () => dispatchEvent(new Event('refresh'));

/**
 * Loads again and again while the tab is visible. An error or a long wait replaces the data, so that old figures
 * never look current.
 * @template T
 * @param {() => Promise<T>} load
 * @param {unknown[]} inputs
 * @param {boolean} [repeats] false for a costly read, which is repeated only after a change or a failure of the node
 * @returns {Loading<T>}
 */
export function useLoad(load, inputs, repeats = true) {
  const key = JSON.stringify(inputs);
  const [state, setState] = useState(/** @type {Loading<T> & {key?: string}} */ ({}));
  useEffect(() => {
    let latest = 0;
    let timer = 0;
    async function run() {
      const turn = ++latest;
      clearTimeout(timer);
      if (repeats) timer = setTimeout(() => setState({ key, error: noAnswer() }), STALE_MILLIS);
      /** @type {Loading<T>} */
      const result = await load().then(
        (data) => ({ data }),
        (error) => ({ error }),
      );
      if (turn !== latest) return;
      clearTimeout(timer);
      setState({ key, ...result });
      // A refusal is not repeated: each would be a line in the audit log.
      const status = result.error?.status ?? 200;
      const again = [0, 429, 503].includes(status) || (repeats && status !== 401 && status !== 403);
      if (again && !document.hidden) timer = setTimeout(run, REFRESH_MILLIS);
    }
    const listeners = new AbortController();
    addEventListener('refresh', run, { signal: listeners.signal });
    document.addEventListener('visibilitychange', () => document.hidden || run(), { signal: listeners.signal });
    run();
    return () => {
      latest++;
      clearTimeout(timer);
      listeners.abort();
    };
  }, [key]);
  return state.key === key ? state : {};
}
