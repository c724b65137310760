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

/**
 * @template {keyof Api.Methods} M
 * @param {M} method
 * @param {Api.Given<Api.Methods[M][0]>} request
 * @returns {Promise<Api.Methods[M][1]>}
 */
export async function call(method, request) {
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
