// What resources and accounts store, beside their limits. A limit of 0, or an absent one, is none.
import { bytes, count, some, sum } from './format.js';
import { hint, html, loadBar } from './parts.js';

/** @typedef {import('./format.js').Numeric} Numeric */
/** @typedef {{bytes: Numeric, messagesWithoutSize: Numeric}} Sized */
/** @typedef {{bytes: Numeric, messages: Numeric, maximumBytes: Numeric, maximumMessages: Numeric}} Limited */
/** @typedef {{share: number, text: string}} Limit */

/** As in the alerts. */
const WARN_SHARE = 0.8;

/**
 * Marks a size that leaves messages out; `sizeNote` explains the mark.
 * @param {Sized} one
 */
export const size = (one) => bytes(one.bytes) + (Number(one.messagesWithoutSize) ? '+' : '');

/** @param {Sized[]} all */
export function sizeNote(all) {
  const left = sum(all.map((one) => one.messagesWithoutSize));
  return left > 0 && hint(`+ leaves out ${some(left, 'message')} from before the upgrade that began to count sizes.`);
}

/**
 * @param {Numeric} used
 * @param {Numeric | undefined} limit
 * @param {(limit: Numeric) => string} show
 * @returns {Limit | undefined}
 */
export const limitOf = (used, limit = 0, show = count) =>
  Number(limit) > 0 ? { share: Number(used) / Number(limit), text: show(limit) } : undefined;

/**
 * Of a queue's two limits, the one that it is closer to.
 * @param {Limited} queue
 */
export const nearestLimit = (queue) =>
  [
    limitOf(queue.bytes, queue.maximumBytes, bytes),
    limitOf(queue.messages, queue.maximumMessages, (limit) => some(limit, 'message')),
  ]
    .flatMap((limit) => limit ?? [])
    .toSorted((a, b) => b.share - a.share)
    .at(0);

/** @param {Api.ResourceSummary} queue */
export function queueLimit(queue) {
  // The summary does not count schedules, which the limit does.
  const limit = nearestLimit({ ...queue, messages: sum([queue.backlog, queue.inFlight, queue.delayed]) });
  return limit && queue.full ? { ...limit, share: Math.max(1, limit.share) } : limit;
}

/**
 * Rounds down, so that 100 % means that the limit is reached.
 * @param {Limit} limit
 */
export const percent = ({ share }) => `${count(Math.floor(100 * share))} %`;

/** @param {Limit | undefined} limit */
export function limitBar(limit) {
  if (!limit) return '–';
  const tone = limit.share >= 1 ? 'bad' : limit.share >= WARN_SHARE ? 'warn' : undefined;
  return html`<span class="limit">${loadBar(Math.min(1, limit.share), tone)} ${percent(limit)} of ${limit.text}</span>`;
}
