// Moves or deletes the messages that a search has found.
import { call, summary } from '../api.js';
import { count, some } from '../format.js';
import { action } from '../forms.js';
import { notice } from '../parts.js';
import { follow } from './dead-letters.js';

const PAGE = 1000;
const SCANS_MAX = 50;
const WAIT_MILLIS = 4000;

/**
 * The position after a queue's newest message, and the time of that.
 * @param {string} queueUrl
 */
export const endOf = (queueUrl) => call('Queue/BrowseMessages', { queueUrl, newest: 0 });

/**
 * The preview and the task use one end cursor and one time, so neither takes a message that came, or came to match,
 * after the search.
 * @param {string} queueUrl
 * @param {Api.Given<Api.MessageSelection>} selection
 */
export const chosenActions = (queueUrl, selection) => [
  action('Move found', {
    title: `Move the found messages out of ${queueUrl}`,
    fields: { target: { label: 'To the queue', required: true } },
    showsResult: true,
    read: ({ target }) => summary('queue', target).then(() => tally(queueUrl, selection)),
    effect: (found, { target }) => effect(found, `move to ${target}`),
    run: (values, { change }) =>
      change('Queue/MoveMessages', { queueUrl, selection, destinationQueueUrl: values.target }).then(({ taskHandle }) =>
        result(queueUrl, taskHandle, 'moved'),
      ),
  }),
  action('Delete found', {
    title: `Delete the found messages of ${queueUrl}`,
    style: 'bad',
    showsResult: true,
    read: () => tally(queueUrl, selection),
    effect: (found) => `${effect(found, 'be deleted')} This cannot be undone.`,
    run: (_, { change }) =>
      change('Queue/DiscardMessages', { queueUrl, selection }).then(({ taskHandle }) =>
        result(queueUrl, taskHandle, 'deleted'),
      ),
  }),
];

/**
 * Each call scans a part of the queue.
 * @param {string} queueUrl
 * @param {Api.Given<Api.MessageSelection>} selection
 */
async function tally(queueUrl, selection) {
  const found = { matched: 0, hidden: 0, failed: 0, more: true };
  for (let scans = 0, cursor = ''; found.more && scans < SCANS_MAX; scans++) {
    const page = await call('Queue/SearchMessages', {
      ...selection,
      queueUrl,
      cursor,
      maxResults: PAGE,
      bodyBytesMax: 0,
    });
    found.matched += page.messages.length;
    found.hidden += page.messages.filter(({ state }) => state !== 'MESSAGE_STATE_VISIBLE').length;
    found.failed += Number(page.failed);
    found.more = page.more;
    cursor = page.cursor;
  }
  return found;
}

/**
 * @param {Awaited<ReturnType<typeof tally>>} found
 * @param {string} fate
 */
const effect = ({ matched, hidden, failed, more }, fate) =>
  [
    `${more ? 'At least ' : ''}${some(matched, 'message')} will ${fate}.`,
    more && 'The rest of the queue is not counted, and all that match there will too.',
    hidden > 0 && `In flight or delayed: ${count(hidden)}. Those that cannot be taken yet are retried for ten minutes.`,
    failed > 0 && `The expression fails on ${some(failed, 'message')}, which will stay.`,
    'Messages that arrived after the search will stay.',
  ]
    .filter(Boolean)
    .join(' ');

/**
 * @param {string} queueUrl
 * @param {string} handle
 * @param {string} done
 */
async function result(queueUrl, handle, done) {
  const outcome = await follow([queueUrl], [handle], WAIT_MILLIS);
  return outcome
    ? notice(outcome.note ? 'warn' : 'good', `${some(outcome.moved, 'message')} ${done}. ${outcome.note}`)
    : notice('warn', 'It has started. Its progress is listed below the messages.');
}
