// One topic and its subscriptions.
import { call, summary } from '../api.js';
import { chart, useHistory } from '../chart.js';
import { bytes, count, some } from '../format.js';
import { action, messageFields, messageOptions } from '../forms.js';
import { useLoad } from '../load.js';
import { badge, card, empty, figures, heading, link, loaded, pager, table, tabs } from '../parts.js';
import { here } from '../route.js';
import { settingsTable } from './settings.js';
import { Subscription, endpointName, readSubscription, tryMessage } from './subscription.js';

const PROTOCOLS = {
  sqs: 'Queue',
  kinesis: 'Stream',
  https: 'HTTPS',
  http: 'HTTP',
  email: 'Email',
  sms: 'SMS',
  application: 'Push',
};
const SETTINGS = {
  DisplayName: 'The sender of emails and SMS',
  ArchivePolicy: 'Days to keep messages for replays, as {"MessageRetentionPeriod": 7}',
  DeliveryPolicy: 'How web hooks are retried',
  MaximumMessageSize: 'Bytes',
  IdempotencyWindow: 'Seconds for which the idempotency key of a publish is remembered',
  SignatureVersion: '1 for SHA-1, 2 for SHA-256',
  Policy: 'Who else may use the topic',
};

/** @param {import('../route.js').Route} route */
export function Topic(route) {
  const topicArn = route.name;
  const found = useLoad(() => summary('topic', topicArn), []);
  return [
    heading(
      topicArn,
      action('Publish', {
        title: `Publish to ${topicArn}`,
        style: 'primary',
        fields: messageFields(topicArn),
        run: (values, { change, id }) =>
          change('Topic/Publish', { topicArn, message: values.body, ...messageOptions(topicArn, values, id) }),
      }),
      action('Delete', {
        title: `Delete ${topicArn}`,
        style: 'bad',
        read: () => summary('topic', topicArn),
        effect: ({ subscriptions, backlog }) =>
          `${some(subscriptions, 'subscription')} and ${some(backlog, 'undelivered message')} will be deleted.`,
        run: (_, { change }) => change('Topic/DeleteTopic', { topicArn }),
        leadsTo: () => ['topics'],
      }),
    ),
    loaded(found, (resource) => [
      figures({
        'Published/s': count(resource.inPerSecond),
        Undelivered: count(resource.backlog),
        Subscriptions: count(resource.subscriptions),
        Failing: count(resource.failingSubscriptions),
        Size: bytes(resource.bytes),
      }),
      tabs({ Subscriptions: route.query.open ? Subscription : Subscriptions, Settings }, { ...route, resource }),
    ]),
  ];
}

/** @param {import('../parts.js').TabProps} props */
function Subscriptions({ name: topicArn, query: { page }, resource }) {
  const found = useLoad(
    async () => {
      const { subscriptions, nextToken } = await call('Topic/ListSubscriptionsByTopic', { topicArn, nextToken: page });
      return {
        all: await Promise.all(subscriptions.map((one) => readSubscription(one.subscriptionArn, resource))),
        nextToken,
      };
    },
    [page, resource.links],
    resource.subscriptions <= 20,
  );
  return [
    card(
      'Subscriptions',
      loaded(found, ({ all, nextToken }) => [
        table(
          all,
          {
            Endpoint: (one) => link(here({ open: one.id }), endpointName(one.attributes)),
            Protocol: (one) => one.attributes.Protocol,
            State: (one) => badge(one.tone, one.state),
            Why: (one) => one.why,
          },
          empty('Nobody is subscribed, so published messages go nowhere.', `topic subscribe ${topicArn} QUEUE`),
        ),
        pager(nextToken),
      ]),
      found.data && tryMessage(found.data.all.map((one) => one.attributes)),
      subscribe(topicArn),
    ),
    chart('Messages per second', useHistory('topic', topicArn), { Published: 'inPerSecond' }),
  ];
}

/** @param {string} topicArn */
const subscribe = (topicArn) =>
  action('Subscribe', {
    title: `Subscribe to ${topicArn}`,
    fields: {
      protocol: { label: 'Protocol', options: PROTOCOLS },
      endpoint: { label: 'Endpoint', example: 'A name, URL, address or number', required: true },
      RawMessageDelivery: { label: 'Format', options: { false: 'JSON envelope', true: 'The message itself' } },
      FilterPolicy: { label: 'Filter', lines: 3, example: '{"kind": ["order"]}' },
      FilterPolicyScope: {
        label: 'Applied to',
        options: { MessageAttributes: 'attributes', MessageBody: 'the JSON body' },
      },
    },
    run: ({ protocol, endpoint, ...attributes }, { change }) =>
      change('Topic/Subscribe', { topicArn, protocol, endpoint, attributes }),
  });

/** @param {import('../parts.js').TabProps} props */
function Settings({ name: topicArn }) {
  const read = async () => (await call('Topic/GetTopicAttributes', { topicArn })).attributes;
  /** @type {import('./settings.js').Setter} */
  const set = (attributeName, attributeValue, change) =>
    change('Topic/SetTopicAttributes', { topicArn, attributeName, attributeValue });
  const effects = {
    ArchivePolicy: async (/** @type {string} */ policy) => {
      const begin = (await read()).BeginningArchiveTime;
      if (!policy.includes('MessageRetentionPeriod'))
        return 'The topic will have no archive. What it has archived is lost.';
      return begin
        ? `The archive begins at ${begin}. What is older than the new period will be deleted.`
        : 'The archive will begin now.';
    },
  };
  return card(
    'Settings',
    loaded(useLoad(read, []), (attributes) => settingsTable(attributes, { meanings: SETTINGS, read, set, effects })),
  );
}
