// Calls the public API of the node that served this page.

const KEY = 'sluice-credentials';
const TIMEOUT_MILLIS = 30_000;

export class ApiError extends Error {
  /**
   * @param {number} status 0 if there was no answer
   * @param {string} message
   */
  constructor(status, message) {
    super(message);
    this.status = status;
  }

  leavesOutcomeUnknown() {
    return this.status === 0 || this.status >= 500;
  }
}

export const hasCredentials = () => Boolean(sessionStorage.getItem(KEY));

/**
 * Kept for this tab only, and never in a cookie, which other sites could make the browser send.
 * @param {string} credentials ID:SECRET, or empty
 */
export function setCredentials(credentials) {
  sessionStorage.setItem(KEY, credentials);
  location.reload();
}

/** @typedef {keyof Api.Methods} Method */
/** @typedef {{[M in Method]: Api.Methods[M][0] extends {requestId: string} ? M : never}[Method]} Changing */
/**
 * @template {keyof Api.Methods} Allowed
 * @typedef {<M extends Allowed>(method: M, request: Api.Given<Api.Methods[M][0]>) => Promise<Api.Methods[M][1]>} Call
 */

/**
 * For methods without a request id, and for the dry run of a reset. The others need `changes`.
 * @type {Call<Exclude<keyof Api.Methods, Changing> | 'ConsumerGroup/ResetConsumerGroup'>}
 */
export const call = post;

export const newAttemptId = () =>
  Array.from(crypto.getRandomValues(new Uint8Array(8)), (byte) => byte.toString(16).padStart(2, '0')).join('');

/**
 * Numbers the calls of an attempt as the clients do, so that they take effect once if the attempt is repeated.
 * @param {string} attemptId
 * @returns {Call<Changing>}
 */
export function changes(attemptId) {
  let calls = 0;
  return (method, request) => post(method, { ...request, requestId: `${attemptId}-${++calls}` });
}

/**
 * @param {string} method
 * @param {unknown} request
 */
async function post(method, request) {
  const headers = new Headers({ 'content-type': 'application/json' });
  if (hasCredentials()) headers.set('authorization', `Bearer ${sessionStorage.getItem(KEY)}`);
  const response = await fetch(`/sluice.api.v1.${method.replace('/', 'Service/')}`, {
    method: 'POST',
    headers,
    body: JSON.stringify(request),
    signal: AbortSignal.timeout(TIMEOUT_MILLIS),
  }).catch(() => {
    throw noAnswer();
  });
  const answer = await response.json().catch(() => {
    throw noAnswer();
  });
  if (!response.ok) throw new ApiError(response.status, answer.message);
  return answer;
}

export const noAnswer = () => new ApiError(0, `No answer from ${location.host}.`);

/**
 * @param {string} kind
 * @param {string} name
 */
export async function summary(kind, name) {
  const [found] = (await call('Overview/ListResources', { kind, name, limit: 1 })).resources;
  if (!found) throw new ApiError(404, `There is no ${kind} ${name}, or this key may not see it.`);
  return found;
}

/**
 * Follows a listing to its end.
 * @template {{nextToken: string}} P
 * @param {(nextToken: string) => Promise<P>} read
 */
export async function allPages(read) {
  const pages = [await read('')];
  while (pages[pages.length - 1].nextToken) pages.push(await read(pages[pages.length - 1].nextToken));
  return pages;
}
