// The dead letters in a queue by their reason, and the tasks that move or delete its messages.
import { call, summary } from '../api.js';
import { count, nameOf, some, sum } from '../format.js';
import { action } from '../forms.js';
import { useLoad } from '../load.js';
import { badge, buttons, card, clipped, hint, link, loaded, notice, resourceLink, table, time } from '../parts.js';
import { href } from '../route.js';

const SCANS_MAX = 20;
const REDRIVE_WAIT_MILLIS = 4000;
/** Longer, because an undo's result is not listed on this page. */
const UNDO_WAIT_MILLIS = 20_000;
const POLL_MILLIS = 250;
const TASKS = 'Redrives, moves and deletions';

/** @param {import('../parts.js').TabProps} props */
export function DeadLetters({ name: queueUrl, resource }) {
  const moves = useLoad(() => listMoves(resource.arn), []);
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
            Actions: (group) => buttons(redrive(resource, group)),
          },
          hint('This queue holds no dead letters.'),
        ),
        groups.some((group) => group.reason.includes('#')) && hint('# stands for any number or id.'),
      ]),
    ),
    card(TASKS, loaded(moves, taskTable)),
  ];
}

/**
 * The tasks of a queue, if it has any.
 * @param {{arn: string}} props
 */
export function Tasks({ arn }) {
  const { data } = useLoad(() => listMoves(arn), [arn]);
  return Boolean(data?.length) && card(TASKS, taskTable(data ?? []));
}

/** @param {Api.ListMessageMoveTasksResultEntry[]} moves */
const taskTable = (moves) =>
  table(
    moves,
    {
      Started: (move) => time(move.startedTimestamp),
      State: (move) => [
        badge(
          move.status === 'FAILED' ? 'bad' : move.status === 'COMPLETED' ? 'good' : 'warn',
          move.status.toLowerCase(),
        ),
        ' ',
        move.failureReason,
        Number(move.leftBehind) > 0 && hint(`${some(move.leftBehind, 'message')} left in flight or delayed`),
      ],
      Where: (move) => clipped(move.expression),
      Effect: (move) =>
        move.discards
          ? 'deleted'
          : `moved to ${move.targetQueues.join(', ') || nameOf(move.destinationArn) || 'their sources'}`,
      '#Messages': (move) => count(move.approximateNumberOfMessagesMoved),
      Actions: (move) =>
        buttons(move.status === 'RUNNING' ? stop(move) : move.redriveHandle && !move.discards && undo(move)),
    },
    hint('None so far.'),
  );

/** @param {string} sourceArn */
const listMoves = async (sourceArn) =>
  (await call('Queue/ListMessageMoveTasks', { sourceArn, maxResults: 10 })).results;

/**
 * @param {Api.ResourceSummary} queue
 * @param {Api.DeadLetterGroup} group
 */
function redrive(queue, { reason, sourceQueue }) {
  const selection = { reasons: [reason], sourceQueues: [sourceQueue] };
  return action('Redrive', {
    title: `Redrive “${reason}”`,
    fields: { rate: { label: 'Messages per second', type: 'number', example: 'no limit' } },
    read: () => tally(queue.name, selection),
    effect: ({ groups, more }) =>
      `${more ? 'At least ' : ''}${some(groups[0]?.count ?? 0, 'message')} will go back to ${sourceQueue}.`,
    run: ({ rate }, { change }) =>
      change('Queue/RedriveDeadLetters', {
        queueUrl: queue.name,
        selection,
        maxNumberOfMessagesPerSecond: rate ? Number(rate) : undefined,
      }).then(({ redriveHandle }) => redriveResult(queue.name, redriveHandle)),
  });
}

/**
 * @param {string} queue
 * @param {string} handle
 */
export async function redriveResult(queue, handle) {
  const outcome = await follow([queue], [handle], REDRIVE_WAIT_MILLIS);
  return outcome ? `${some(outcome.moved, 'message')} moved. ${outcome.note}` : 'started. See the list of redrives.';
}

/** @param {Api.ListMessageMoveTasksResultEntry} move */
const stop = ({ taskHandle, discards }) =>
  action('Stop', {
    title: discards ? 'Stop the deletion' : 'Stop the move',
    effect: () =>
      discards ? 'The messages that are deleted stay deleted.' : 'The messages that have moved stay where they are.',
    run: (_, { change }) =>
      change('Queue/CancelMessageMoveTask', { taskHandle }).then(
        (stopped) => `stopped after about ${some(stopped.approximateNumberOfMessagesMoved, 'message')}.`,
      ),
  });

/** @param {Api.ListMessageMoveTasksResultEntry} move */
const undo = ({ redriveHandle, targetQueues, approximateNumberOfMessagesMoved: redriven }) =>
  action('Undo', {
    title: 'Undo the move',
    showsResult: true,
    effect: () => `Up to ${some(redriven, 'message')} will return here: those that nobody has received yet.`,
    run: async (_, { change }) => {
      const { taskHandles } = await change('Queue/UndoRedrive', { redriveHandle });
      const outcome = await follow(targetQueues, taskHandles, UNDO_WAIT_MILLIS);
      if (!outcome) return notice('warn', `It has started. Its progress is listed at ${targetQueues.join(', ')}.`);
      const rest = Number(redriven) - outcome.moved;
      return notice(
        rest ? 'warn' : 'good',
        `${count(outcome.moved)} of ${some(redriven, 'message')} returned. `,
        outcome.note || (rest > 0 && `The other ${count(rest)} had been received, or had left.`),
      );
    },
  });

/**
 * Waits for the end of tasks. Gives nothing if they cannot be read: they have started, so the action must not fail.
 * @param {string[]} queues those that they take messages from
 * @param {string[]} handles
 * @param {number} waitMillis
 */
export async function follow(queues, handles, waitMillis) {
  const deadline = Date.now() + waitMillis;
  const movesOf = async (/** @type {string} */ name) => listMoves((await summary('queue', name)).arn);
  for (;;) {
    const listed = await Promise.all(queues.map((name) => movesOf(name).catch(() => [])));
    const moves = listed.flat().filter((move) => handles.includes(move.redriveHandle));
    if (moves.length < handles.length) return undefined;
    const running = moves.some((move) => ['RUNNING', 'CANCELLING'].includes(move.status));
    if (!running || Date.now() > deadline) {
      const broken = moves.find((move) => move.status !== 'COMPLETED');
      return {
        moved: sum(moves.map((move) => move.approximateNumberOfMessagesMoved)),
        note: running ? 'It is still running.' : broken ? `Then it ended: ${broken.failureReason || 'cancelled'}.` : '',
      };
    }
    await new Promise((resolve) => setTimeout(resolve, POLL_MILLIS));
  }
}

/**
 * Each call counts a part of the queue.
 * @param {string} queueUrl
 * @param {Api.Given<Api.DeadLetterSelection>} [selection]
 */
async function tally(queueUrl, selection) {
  let page = await call('Queue/ListDeadLetterGroups', { queueUrl, selection });
  const parts = page.groups;
  for (let scans = 1; page.more && scans < SCANS_MAX; scans++) {
    page = await call('Queue/ListDeadLetterGroups', { queueUrl, selection, cursor: page.cursor });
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
