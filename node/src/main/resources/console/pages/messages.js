// Browses and searches a queue without receiving, and shows one message with its history.
import { call } from '../api.js';
import { bytes, count, fromBase64 } from '../format.js';
import { action, filters } from '../forms.js';
import { useLoad } from '../load.js';
import {
  badge,
  body,
  buttons,
  card,
  clipped,
  columns,
  empty,
  facts,
  hint,
  html,
  link,
  loaded,
  notice,
  pager,
  resourceLink,
  table,
  time,
} from '../parts.js';
import { here } from '../route.js';
import { chosenActions, endOf } from './chosen.js';
import { Tasks, redriveResult } from './dead-letters.js';

const PAGE = 25;
const SCANS_MAX = 10;
const BODY_BYTES_MAX = 1 << 20;

/** @type {Record<string, string>} */
const STATES = {
  '': 'any',
  MESSAGE_STATE_VISIBLE: 'waiting',
  MESSAGE_STATE_IN_FLIGHT: 'in flight',
  MESSAGE_STATE_DELAYED: 'delayed',
};

/** @param {import('../parts.js').TabProps} props */
export function Messages({ name: queueUrl, resource, query: { search, mode, state, reason, group, page, open } }) {
  const filter = {
    states: state ? [state] : [],
    messageGroupId: group,
    deadLetters: reason ? { reasons: [reason] } : undefined,
  };
  const expression = search && (mode ? search : `body.contains(${JSON.stringify(search)})`);
  const request = { queueUrl, filter, cursor: page, maxResults: PAGE, bodyBytesMax: 200 };
  const selects = Boolean(search || reason || group);
  const read = async () => ({ end: selects ? await endOf(queueUrl) : undefined, ...(await find(request, expression)) });
  const found = useLoad(read, [request, expression], false);
  if (open)
    return html`<${Message} queueUrl=${queueUrl} id=${open} read=${() => readWhole(open, request, expression)} />`;
  const list = card('', [
    filters({
      search: {
        label: 'Search',
        type: 'search',
        example: 'Text, a message id, or an expression such as json.total > 100',
      },
      mode: { label: 'As', options: { '': 'text in the body', cel: 'CEL expression' } },
      state: { label: 'State', options: STATES },
    }),
    /^[\da-f-]{36}$/.test(search ?? '') &&
      link(here({ open: search, search: '' }), 'Show the trace of the message with this id'),
    (reason || group) &&
      hint(
        `Only ${reason ? `dead letters with the reason “${reason}”` : `the message group ${group}`}. `,
        link(here({ reason: '', group: '', page: '' }), 'Show all'),
      ),
    loaded(found, ({ messages, more, cursor, atMillis, end }) => [
      end &&
        messages.length > 0 &&
        (state
          ? hint('To move or delete what is found, search in all states: a state changes by itself.')
          : buttons(
              chosenActions(queueUrl, {
                expression: expression || 'true',
                filter: { ...filter, asOfMillis: end.atMillis },
                endCursor: end.cursor,
              }),
            )),
      table(
        messages,
        {
          Body: (one) => link(here({ open: one.messageId }), clipped(one.unreadable || one.body)),
          State: (one) => [
            badge(one.state === 'MESSAGE_STATE_VISIBLE' ? 'muted' : 'warn', STATES[one.state]),
            ' ',
            one.holder,
          ],
          Sent: (one) => time(one.sentMillis),
          '#Receives': (one) => count(one.receiveCount),
          '#Size': (one) => bytes(one.bodySize),
        },
        more
          ? hint('None so far; the next page searches on.')
          : empty('No message was found.', `send ${queueUrl} 'hello'`),
      ),
      hint('As of ', time(atMillis), '. Looking does not receive or change a message.'),
      pager(more && cursor),
    ]),
  ]);
  return [list, html`<${Tasks} arn=${resource.arn} />`];
}

/**
 * Each call scans a part of the queue; this goes on until one finds something.
 * @param {Api.Given<Api.BrowseMessagesRequest>} request
 * @param {string} [expression]
 * @param {number} [scansLeft]
 * @returns {Promise<Api.BrowseMessagesResponse>}
 */
async function find(request, expression, scansLeft = SCANS_MAX) {
  const found = await (expression
    ? call('Queue/SearchMessages', { ...request, expression })
    : call('Queue/BrowseMessages', request));
  return found.messages.length || !found.more || scansLeft <= 1
    ? found
    : find({ ...request, cursor: found.cursor }, expression, scansLeft - 1);
}

/**
 * Queues have no index by id, so this steps through the page on which the message was listed.
 * @param {string} id
 * @param {Api.Given<Api.BrowseMessagesRequest>} request
 * @param {string} [expression]
 */
async function readWhole(id, request, expression) {
  const one = { ...request, maxResults: 1 };
  for (let step = 0; step < 2 * PAGE; step++) {
    const { messages, cursor, more } = await find(one, expression);
    if (messages[0]?.messageId === id)
      return (await find({ ...one, bodyBytesMax: BODY_BYTES_MAX }, expression)).messages.filter(
        ({ messageId }) => messageId === id,
      );
    if (!more) break;
    one.cursor = cursor;
  }
  return [];
}

/** @param {{queueUrl: string, id: string, read: () => Promise<Api.BrowsedMessage[]>}} props */
function Message({ queueUrl, id, read }) {
  const found = useLoad(read, [id], false);
  const source = found.data?.[0]?.deadLetter?.sourceQueue ?? queueUrl;
  const trace = useLoad(() => call('Queue/TraceMessage', { queueUrl: source, messageId: id }), [source, id]);
  return [
    link(here({ open: '' }), '← All messages'),
    loaded(found, ([one]) =>
      one
        ? details(queueUrl, one)
        : notice('muted', 'This message is not on this page of the queue. It may have left.'),
    ),
    card(
      `Trace in ${source}`,
      loaded(trace, ({ entries, kept }) =>
        table(
          entries,
          {
            Time: (entry) => time(entry.timestamp),
            Event: (entry) => entry.event,
            By: (entry) => entry.who,
            'Hidden until': (entry) => time(entry.hiddenUntilTimestamp),
          },
          kept
            ? hint('Nothing is recorded for this message.')
            : empty('This queue keeps no traces.', `queue set ${source} TraceRetentionPeriod=3600`),
        ),
      ),
    ),
  ];
}

/**
 * @param {string} queueUrl
 * @param {Api.BrowsedMessage} one
 */
function details(queueUrl, one) {
  const { deadLetter } = one;
  const failures = [...(deadLetter?.failedReceives ?? []), ...one.failedReceives];
  return [
    deadLetter &&
      notice('warn', 'Dead letter from ', resourceLink('queue', deadLetter.sourceQueue), `: ${deadLetter.reason}`),
    columns(
      card(one.unreadable ? 'Unreadable' : 'Body', body(one.unreadable || one.body)),
      card(
        'Message',
        [
          facts({
            Id: one.messageId,
            'First id': one.firstMessageId,
            State: STATES[one.state],
            'Held by': one.holder,
            'Hidden until': Number(one.dueMillis) > 0 && time(one.dueMillis),
            Sent: time(one.sentMillis),
            Receives: count(one.receiveCount),
            'Message group': one.messageGroupId,
            'Trace header': one.traceHeader,
            Size: bytes(one.bodySize),
          }),
          table(Object.entries(one.messageAttributes), {
            Attribute: ([name]) => name,
            Type: ([, value]) => value.dataType,
            Value: ([, value]) => body(value.stringValue || fromBase64(value.binaryValue)),
          }),
        ],
        deadLetter &&
          action('Redrive', {
            title: 'Redrive this message',
            effect: () => `1 message goes back to ${deadLetter.sourceQueue}.`,
            run: (_, { change }) =>
              change('Queue/RedriveDeadLetters', { queueUrl, selection: { messageIds: [one.messageId] } }).then(
                ({ redriveHandle }) => redriveResult(queueUrl, redriveHandle),
              ),
            leadsTo: () => ['queues', queueUrl, 'dead-letters'],
          }),
      ),
    ),
    failures.length > 0 &&
      card(
        'Failed receives',
        table(failures, {
          Failed: (failure) => time(failure.failedTimestamp),
          Consumer: (failure) => failure.consumerName,
          Reason: (failure) => failure.reason,
        }),
      ),
  ];
}
