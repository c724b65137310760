// The dead letters in a queue by their reason, and the redrives that send them back.
import { call } from '../api.js';
import { count, nameOf, some, sum } from '../format.js';
import { action } from '../forms.js';
import { useLoad } from '../load.js';
import { badge, buttons, card, hint, link, loaded, notice, resourceLink, table, time } from '../parts.js';
import { href } from '../route.js';

const SCANS_MAX = 20;

/** @param {import('../parts.js').TabProps} props */
export function DeadLetters({ name: queueUrl, resource }) {
  const moves = useLoad(() => call('Queue/ListMessageMoveTasks', { sourceArn: resource.arn, maxResults: 10 }), []);
  const found = useLoad(() => tally(queueUrl), [], Number(resource.backlog) < 10_000);
  const own = resource.links.find((link) => link.type === 'dead letters');
  return [
    own &&
      notice('muted', 'Messages that fail in this queue go to ', resourceLink('queue', own.name, 'dead-letters'), '.'),
    card(
      'By reason',
      loaded(found, ({ groups, more }) => [
        more && notice('warn', 'The queue is long, so these counts are of its oldest part.'),
        table(
          groups,
          {
            Reason: (group) => link(href(['queues', queueUrl, 'messages'], { reason: group.reason }), group.reason),
            From: (group) => resourceLink('queue', group.sourceQueue),
            Latest: (group) => time(group.lastTimestamp),
            '#Messages': (group) => count(group.count),
            Actions: (group) => buttons(redrive(queueUrl, group, more)),
          },
          hint('This queue holds no dead letters.'),
        ),
      ]),
    ),
    card(
      'Redrives',
      loaded(moves, ({ results }) =>
        table(
          results,
          {
            Started: (move) => time(move.startedTimestamp),
            State: (move) => [
              badge(
                move.status === 'FAILED' ? 'bad' : move.status === 'COMPLETED' ? 'good' : 'warn',
                move.status.toLowerCase(),
              ),
              ' ',
              move.failureReason,
            ],
            To: (move) => move.targetQueues.join(', ') || nameOf(move.destinationArn),
            '#Moved': (move) => count(move.approximateNumberOfMessagesMoved),
            Actions: (move) =>
              buttons(
                move.status === 'RUNNING'
                  ? action('Stop', {
                      title: 'Stop the redrive',
                      effect: () =>
                        `${some(move.approximateNumberOfMessagesMoved, 'message')} have moved and stay where they are.`,
                      run: () => call('Queue/CancelMessageMoveTask', { taskHandle: move.taskHandle }),
                    })
                  : move.redriveHandle &&
                      action('Undo', {
                        title: 'Undo the redrive',
                        effect: () =>
                          `Up to ${some(move.approximateNumberOfMessagesMoved, 'message')} will return here: those that nobody has received yet.`,
                        run: () => call('Queue/UndoRedrive', { redriveHandle: move.redriveHandle }),
                      }),
              ),
          },
          hint('None so far.'),
        ),
      ),
    ),
  ];
}

/**
 * @param {string} queueUrl
 * @param {Api.DeadLetterGroup} group
 * @param {boolean} more
 */
const redrive = (queueUrl, group, more) =>
  action('Redrive', {
    title: `Redrive “${group.reason}”`,
    fields: { rate: { label: 'Messages per second', type: 'number', example: 'no limit' } },
    effect: () => `${more ? 'At least ' : ''}${some(group.count, 'message')} will go back to ${group.sourceQueue}.`,
    run: ({ rate }) =>
      call('Queue/RedriveDeadLetters', {
        queueUrl,
        selection: { reasons: [group.reason], sourceQueues: [group.sourceQueue] },
        maxNumberOfMessagesPerSecond: rate ? Number(rate) : undefined,
      }),
  });

/**
 * Each call counts a part of the queue.
 * @param {string} queueUrl
 */
async function tally(queueUrl) {
  let page = await call('Queue/ListDeadLetterGroups', { queueUrl });
  const parts = page.groups;
  for (let scans = 1; page.more && scans < SCANS_MAX; scans++) {
    page = await call('Queue/ListDeadLetterGroups', { queueUrl, cursor: page.cursor });
    parts.push(...page.groups);
  }
  const groups = [
    ...Map.groupBy(
      parts.filter((part) => part.sourceQueue),
      (part) => `${part.sourceQueue} ${part.reason}`,
    ).values(),
  ].map((same) => ({ ...same[same.length - 1], count: String(sum(same.map((part) => part.count))) }));
  return { groups: groups.toSorted((a, b) => Number(b.count) - Number(a.count)), more: page.more };
}
