// The message groups of a queue: which are stuck, and how to free them.
import { call } from '../api.js';
import { count } from '../format.js';
import { action, filters } from '../forms.js';
import { useLoad } from '../load.js';
import { badge, buttons, card, empty, link, loaded, pager, table } from '../parts.js';
import { href } from '../route.js';

const STATES = {
  '': 'any',
  blocked: 'blocked',
  parked: 'parked',
  limited: 'limited',
  busy: 'busy',
  ready: 'ready',
  delayed: 'delayed',
};

/** @param {import('../parts.js').TabProps} props */
export function MessageGroups({ name: queueUrl, query: { state, page } }) {
  const found = useLoad(
    () => call('Queue/ListMessageGroups', { queueUrl, state, nextToken: page, maxResults: 100 }),
    [state, page],
  );
  return card('', [
    filters({ state: { label: 'State', options: STATES } }),
    loaded(found, ({ groups, nextToken }) => [
      table(
        groups,
        {
          'Message group': (group) =>
            link(
              href(['queues', queueUrl, 'messages'], { group: group.messageGroupId }),
              group.messageGroupId || '(none)',
            ),
          State: (group) =>
            badge(['parked', 'blocked', 'limited'].includes(group.state) ? 'warn' : 'muted', group.state),
          '#Waiting': (group) => count(group.visible),
          '#In flight': (group) => count(group.inFlight),
          '#Receives of the first': (group) => count(group.headReceiveCount),
          Actions: (group) => actions(queueUrl, group),
        },
        empty('No such message group holds messages.', `send ${queueUrl} --group customer-1 'hello'`),
      ),
      pager(nextToken),
    ]),
  ]);
}

/**
 * @param {string} queueUrl
 * @param {Api.ListMessageGroupsResponse['groups'][0]} group
 */
function actions(queueUrl, { messageGroupId, state, headMessageId }) {
  const request = { queueUrl, messageGroupId };
  return buttons(
    state === 'parked'
      ? action('Resume', {
          title: `Resume ${messageGroupId}`,
          effect: () => 'Its messages will be delivered.',
          run: (_, { change }) => change('Queue/ResumeMessageGroup', request),
        })
      : action('Park', {
          title: `Park ${messageGroupId}`,
          effect: () => 'Its messages will wait until you resume it, or until they expire.',
          run: (_, { change }) => change('Queue/ParkMessageGroup', request),
        }),
    headMessageId &&
      action('Skip first', {
        title: `Skip the first message of ${messageGroupId}`,
        style: 'bad',
        fields: {
          discard: { label: 'The message', options: { '': 'goes to the dead-letter queue', yes: 'is deleted' } },
        },
        effect: (_, { discard }) =>
          `The message ${headMessageId} will ${discard ? 'be deleted for good' : 'become a dead letter'}.`,
        run: ({ discard }, { change }) =>
          change('Queue/SkipMessageGroupHead', { ...request, messageId: headMessageId, discard: Boolean(discard) }),
      }),
  );
}
