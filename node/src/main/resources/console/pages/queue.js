// One queue.
import { call, summary } from '../api.js';
import { chart, useHistory } from '../chart.js';
import { count, duration, some, sum } from '../format.js';
import { action, messageFields, messageOptions } from '../forms.js';
import { useLoad } from '../load.js';
import { badge, card, columns, facts, figures, heading, html, loaded, notice, resourceLink, tabs } from '../parts.js';
import { go } from '../route.js';
import { percent, queueLimit, size, sizeNote } from '../sizes.js';
import { DeadLetters } from './dead-letters.js';
import { MessageGroups } from './message-groups.js';
import { Messages } from './messages.js';
import { Pipes } from './pipes.js';
import { Schedules } from './schedules.js';
import { settingsTable } from './settings.js';

const SETTINGS = {
  VisibilityTimeout: 'Seconds for which a received message is hidden',
  MessageRetentionPeriod: 'Seconds after which a message is dropped',
  DelaySeconds: 'Seconds before a new message is visible',
  ReceiveMessageWaitTimeSeconds: 'Seconds that a receive waits by default',
  MaximumMessageSize: 'Bytes',
  MaximumMessages: 'Messages at which the queue refuses sends; 0 for no limit',
  MaximumBytes: 'Bytes at which the queue refuses sends; 0 for no limit',
  TraceRetentionPeriod: 'Seconds for which the trace of each message is kept',
  RedrivePolicy: 'Where messages go that fail too often',
  Policy: 'Who else may use the queue',
};

/** @param {import('../route.js').Route} route */
export function Queue(route) {
  const { name } = route;
  const found = useLoad(() => summary('queue', name), []);
  const loss = async () => {
    const { backlog, inFlight, delayed } = await summary('queue', name);
    return `${some(sum([backlog, inFlight, delayed]), 'message')} will be deleted. This cannot be undone.`;
  };
  return [
    heading(
      name,
      send(name),
      action('Purge', {
        title: `Purge ${name}`,
        style: 'bad',
        effect: loss,
        run: () => call('Queue/PurgeQueue', { queueUrl: name }),
      }),
      action('Delete', {
        title: `Delete ${name} with its schedules and pipes`,
        style: 'bad',
        effect: loss,
        run: () => call('Queue/DeleteQueue', { queueUrl: name }).then(() => go('queues')),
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
    run: (values) =>
      call('Queue/SendMessage', { queueUrl, messageBody: values.body, ...messageOptions(queueUrl, values) }),
  });

/** @param {import('../parts.js').TabProps} props */
function Overview({ name: queueUrl, resource }) {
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
        effect: () =>
          `Consumers will ${paused ? '' : 'not '}get the ${some(resource.backlog, 'waiting message')}. Sends go on.`,
        run: () => call('Queue/SetDelivery', { queueUrl, paused: !paused }),
      }),
    ),
  ];
}

/** @param {import('../parts.js').TabProps} props */
function Settings({ name: queueUrl, resource }) {
  const found = useLoad(() => call('Queue/GetQueueAttributes', { queueUrl, attributeNames: ['All'] }), []);
  /** @type {(name: string, value: string) => Promise<unknown>} */
  const set = (name, value) => call('Queue/SetQueueAttributes', { queueUrl, attributes: { [name]: value } });
  const meanings = queueUrl.endsWith('.fifo')
    ? { ...SETTINGS, ContentBasedDeduplication: 'true if equal bodies are duplicates' }
    : SETTINGS;
  return card(
    'Settings',
    loaded(found, ({ attributes }) =>
      settingsTable(attributes, meanings, set, {
        MessageRetentionPeriod: (seconds) =>
          1000 * Number(seconds) > Number(resource.ageMillis)
            ? 'No message is that old now.'
            : `Up to ${some(sum([resource.backlog, resource.inFlight, resource.delayed]), 'message')} will be dropped: the oldest is ${duration(resource.ageMillis)} old.`,
      }),
    ),
    action('Set dead-letter queue', {
      title: `Set the dead-letter queue of ${queueUrl}`,
      fields: {
        target: { label: 'Queue', required: true },
        receives: { label: 'After this many receives', type: 'number', value: '5' },
      },
      run: async ({ target, receives }) =>
        set(
          'RedrivePolicy',
          JSON.stringify({
            deadLetterTargetArn: (await summary('queue', target)).arn,
            maxReceiveCount: Number(receives),
          }),
        ),
    }),
  );
}
