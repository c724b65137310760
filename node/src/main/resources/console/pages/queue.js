// One queue.
import { call, summary } from '../api.js';
import { chart, useHistory } from '../chart.js';
import { count, duration, nameOf, some, sum } from '../format.js';
import { action, messageFields, messageOptions } from '../forms.js';
import { useLoad } from '../load.js';
import { badge, card, columns, facts, figures, heading, html, loaded, notice, resourceLink, tabs } from '../parts.js';
import { percent, queueLimit, size, sizeNote } from '../sizes.js';
import { DeadLetters } from './dead-letters.js';
import { MessageGroups } from './message-groups.js';
import { Messages } from './messages.js';
import { Pipes } from './pipes.js';
import { QueueTablet } from './relocation.js';
import { Schedules } from './schedules.js';
import { settingsTable } from './settings.js';

const SOON_MILLIS = 60_000;
const COUNTED_MAX = 1000;

const SETTINGS = {
  VisibilityTimeout: 'Seconds for which a received message is hidden',
  MessageRetentionPeriod: 'Seconds after which a message is dropped',
  DelaySeconds: 'Seconds before a new message is visible',
  ReceiveMessageWaitTimeSeconds: 'Seconds that a receive waits by default',
  MaximumMessageSize: 'Bytes',
  MaximumMessages: 'Messages at which the queue refuses sends; 0 for no limit',
  MaximumBytes: 'Bytes at which the queue refuses sends; 0 for no limit',
  ExpiresAfter: 'Seconds without a consumer after which the queue is deleted; 0 for never',
  TraceRetentionPeriod: 'Seconds for which the trace of each message is kept',
  RedrivePolicy: 'Where messages go that fail too often',
  RetryPolicy: 'How long a failed message waits, as {"minSeconds": 5, "maxSeconds": 900}',
  Policy: 'Who else may use the queue',
};

/** @param {import('../route.js').Route} route */
export function Queue(route) {
  const { name } = route;
  const found = useLoad(() => summary('queue', name), []);
  const read = () => countMessages(name);
  const effect = (/** @type {number} */ held) => `${some(held, 'message')} will be deleted. This cannot be undone.`;
  const result = (/** @type {number} */ held) => `done. It held ${some(held, 'message')} just before.`;
  return [
    heading(
      name,
      send(name),
      action('Purge', {
        title: `Purge ${name}`,
        style: 'bad',
        read,
        effect,
        run: (_, { change, seen }) => change('Queue/PurgeQueue', { queueUrl: name }).then(() => result(seen)),
      }),
      action('Delete', {
        title: `Delete ${name} with its schedules and pipes`,
        style: 'bad',
        read,
        effect,
        run: (_, { change, seen }) => change('Queue/DeleteQueue', { queueUrl: name }).then(() => result(seen)),
        leadsTo: () => ['queues'],
      }),
    ),
    loaded(found, (resource) => [
      figures({
        Waiting: count(resource.backlog),
        'In flight': count(resource.inFlight),
        Delayed: count(resource.delayed),
        Oldest: duration(resource.ageMillis),
        'In/s': count(resource.inPerSecond),
        'Out/s': count(resource.outPerSecond),
        ...sizeFigures(resource),
      }),
      sizeNote([resource]),
      resource.full &&
        notice('bad', 'The queue is full. Sends are refused, and topics and pipes wait, until it has room.'),
      tabs(
        {
          Overview,
          Messages,
          'Dead letters': DeadLetters,
          'Message groups': MessageGroups,
          Pipes: PipesOfQueue,
          Schedules,
          Settings,
        },
        { ...route, resource },
      ),
    ]),
  ];
}

/**
 * Asks the queue's leader, because a summary comes from this node's replica, which may be behind.
 * @param {string} queueUrl
 */
async function countMessages(queueUrl) {
  const attributeNames = ['', 'NotVisible', 'Delayed'].map((state) => `ApproximateNumberOfMessages${state}`);
  return sum(Object.values((await call('Queue/GetQueueAttributes', { queueUrl, attributeNames })).attributes));
}

/** @param {Api.ResourceSummary} queue */
function sizeFigures(queue) {
  const limit = queueLimit(queue);
  return { Size: size(queue), ...(limit && { [`Of ${limit.text}`]: percent(limit) }) };
}

/** @param {import('../parts.js').TabProps} props */
const PipesOfQueue = ({ name }) => html`<${Pipes} source=${{ sourceQueueName: name }} />`;

/** @param {string} queueUrl */
const send = (queueUrl) =>
  action('Send', {
    title: `Send to ${queueUrl}`,
    style: 'primary',
    fields: messageFields(queueUrl),
    run: (values, { change, id }) =>
      change('Queue/SendMessage', { queueUrl, messageBody: values.body, ...messageOptions(queueUrl, values, id) }),
  });

/** @param {import('../parts.js').TabProps & {cluster?: import('./cluster.js').ClusterState}} props */
function Overview({ name: queueUrl, resource, cluster }) {
  const history = useHistory('queue', queueUrl);
  const delivery = useLoad(() => call('Queue/GetDelivery', { queueUrl }), []);
  const paused = delivery.data?.paused;
  const deadLetters = resource.links.find((link) => link.type === 'dead letters');
  const unpaused = resource.failingPipe
    ? [badge('bad', 'pipe fails'), `${resource.failingPipe}: ${resource.pipeError}`]
    : badge('good', 'delivering');
  const verb = paused ? 'Resume' : 'Pause';
  return [
    columns(
      chart('Messages per second', history, { In: 'inPerSecond', Out: 'outPerSecond' }),
      chart('Messages in the queue', history, { Messages: 'depth' }),
    ),
    card(
      'Delivery',
      loaded(delivery, () =>
        facts({
          State: paused ? badge('warn', 'paused') : unpaused,
          'Held back': some(resource.withheld, 'message'),
          'Dead-letter queue': deadLetters ? resourceLink('queue', deadLetters.name, 'dead-letters') : 'none',
          ARN: resource.arn,
        }),
      ),
      action(verb, {
        title: `${verb} ${queueUrl}`,
        effect: () => `Consumers will get ${paused ? 'messages again' : 'no messages'}. Sends go on.`,
        run: (_, { change }) => change('Queue/SetDelivery', { queueUrl, paused: !paused }),
      }),
    ),
    html`<${QueueTablet} queue=${resource} cluster=${cluster} />`,
  ];
}

/** @param {import('../parts.js').TabProps} props */
function Settings({ name: queueUrl }) {
  const read = async () => (await call('Queue/GetQueueAttributes', { queueUrl, attributeNames: ['All'] })).attributes;
  /** @type {import('./settings.js').Setter} */
  const set = (name, value, change) => change('Queue/SetQueueAttributes', { queueUrl, attributes: { [name]: value } });
  const meanings = queueUrl.endsWith('.fifo')
    ? { ...SETTINGS, ContentBasedDeduplication: 'true if equal bodies are duplicates' }
    : SETTINGS;
  const effects = { MessageRetentionPeriod: (/** @type {string} */ seconds) => expiring(queueUrl, seconds) };
  return card(
    'Settings',
    loaded(useLoad(read, []), (attributes) => settingsTable(attributes, { meanings, read, set, effects })),
    action('Set dead-letter queue', {
      title: `Set the dead-letter queue of ${queueUrl}`,
      fields: async () => {
        const { deadLetterTargetArn = '', maxReceiveCount = 5 } = JSON.parse((await read()).RedrivePolicy || '{}');
        return {
          target: { label: 'Queue', value: nameOf(deadLetterTargetArn), required: true },
          receives: {
            label: 'After this many receives',
            type: 'number',
            value: String(maxReceiveCount),
            required: true,
          },
        };
      },
      read: ({ target }) => summary('queue', target),
      run: ({ receives }, { change, seen }) =>
        set(
          'RedrivePolicy',
          JSON.stringify({ deadLetterTargetArn: seen.arn, maxReceiveCount: Number(receives) }),
          change,
        ),
    }),
  );
}

/**
 * Tells how many messages a retention would drop.
 * @param {string} queueUrl
 * @param {string} seconds
 */
async function expiring(queueUrl, seconds) {
  if (!/^\d+$/.test(seconds)) throw new Error('Write the retention as a number of seconds.');
  const millis = 1000 * Number(seconds);
  const old = await call('Queue/BrowseMessages', {
    queueUrl,
    filter: { minAgeMillis: String(Math.max(0, millis - SOON_MILLIS)) },
    maxResults: COUNTED_MAX,
    bodyBytesMax: 0,
  }).catch((error) => (error.status === 403 ? undefined : Promise.reject(error)));
  if (!old || old.more)
    return (
      `Up to ${some(await countMessages(queueUrl), 'message')} will be dropped: ` +
      `all that are older than ${count(seconds)} seconds.`
    );
  const over = old.messages.filter(({ sentMillis }) => Number(old.atMillis) - Number(sentMillis) >= millis).length;
  return old.messages.length
    ? `${some(over, 'message')} will be dropped at once, ` +
        `and ${count(old.messages.length - over)} more within a minute unless consumed.`
    : 'No message is that old, or will be within a minute.';
}
