// One subscription, and why it gets what it gets.
import { allPages, call } from '../api.js';
import { nameOf, parseAttributes, shortId, some, sum } from '../format.js';
import { MESSAGE_FIELDS, action } from '../forms.js';
import { useLoad } from '../load.js';
import { badge, card, columns, facts, hint, html, link, loaded, notice, table } from '../parts.js';
import { here } from '../route.js';
import { Attempts } from './attempts.js';
import { settingsTable } from './settings.js';

/** @typedef {Record<string, string>} Attributes */

const SETTINGS = {
  FilterPolicy: 'Which messages it gets',
  FilterPolicyScope: 'MessageAttributes or MessageBody',
  RawMessageDelivery: 'true for the message without an envelope',
  RedrivePolicy: 'Where failed deliveries go, as {"deadLetterTargetArn": "QUEUE"}',
  DeliveryPolicy: 'How attempts are repeated',
};

/** @param {Attributes} attributes */
export const endpointName = ({ Protocol, Endpoint }) =>
  ['sqs', 'kinesis'].includes(Protocol) ? nameOf(Endpoint) : Endpoint;

/** @param {Attributes} attributes */
const isReplayOnly = ({ ReplayPolicy }) => ReplayPolicy?.includes('EndingPoint');

/** @param {string} subscriptionArn */
const readAttributes = async (subscriptionArn) =>
  (await call('Topic/GetSubscriptionAttributes', { subscriptionArn })).attributes;

/**
 * @param {string} subscriptionArn
 * @param {Api.ResourceSummary} topic
 */
export async function readSubscription(subscriptionArn, topic) {
  const attributes = await readAttributes(subscriptionArn);
  return { id: shortId(subscriptionArn), attributes, ...diagnose(attributes, topic) };
}

/**
 * @param {Attributes} attributes
 * @param {Api.ResourceSummary} topic
 * @returns {{tone: import('../parts.js').Tone, state: string, why: string}}
 */
function diagnose(attributes, topic) {
  const target = topic.links.find((one) => one.type === 'subscription' && one.name === endpointName(attributes));
  const error = attributes.LastDeliveryError?.replace(/^\S+ /, '');
  if (attributes.PendingConfirmation === 'true')
    return {
      tone: error ? 'bad' : 'warn',
      state: 'unconfirmed',
      why: `It gets nothing until its confirmation link is followed.${error ? ` Sending the link failed: ${error}` : ''}`,
    };
  if (target ? target.failing : error)
    return {
      tone: 'bad',
      state: 'failing',
      why: error ? `The last attempt failed: ${error}` : `The ${target?.kind} does not exist.`,
    };
  if (isReplayOnly(attributes))
    return {
      tone: 'warn',
      state: 'replay only',
      why: 'Its ReplayPolicy has an EndingPoint, so it gets no later messages.',
    };
  if (attributes.FilterPolicy)
    return {
      tone: 'muted',
      state: 'filtered',
      why: `It gets only messages whose ${attributes.FilterPolicyScope === 'MessageBody' ? 'body matches' : 'attributes match'} ${attributes.FilterPolicy.slice(0, 300)}`,
    };
  return { tone: 'good', state: 'active', why: 'It gets every message.' };
}

/**
 * Tells which filters a message passes, without publishing it. For one subscription the filter can be edited too.
 * @param {Attributes[]} subscriptions
 */
export const tryMessage = (subscriptions) =>
  action('Try a message', {
    title: 'Who would get this message?',
    showsResult: true,
    changesNothing: true,
    fields:
      subscriptions.length === 1
        ? { ...MESSAGE_FIELDS, filter: { label: 'Filter (not saved)', lines: 3, value: subscriptions[0].FilterPolicy } }
        : MESSAGE_FIELDS,
    read: () => Promise.all(subscriptions.map((one) => readAttributes(one.SubscriptionArn))),
    run: async (values, { seen }) =>
      table(await Promise.all(seen.map(async (one) => [endpointName(one), await verdict(one, values)])), {
        Endpoint: ([name]) => name,
        Result: ([, result]) => result,
      }),
  });

/**
 * @param {Attributes} subscription
 * @param {Record<string, string>} values
 */
async function verdict(subscription, values) {
  const filterPolicy = values.filter ?? subscription.FilterPolicy;
  const scope = subscription.FilterPolicyScope ?? 'MessageAttributes';
  const passes = async (/** @type {string} */ filterPolicyScope) =>
    (
      await call('Topic/TestFilterPolicy', {
        filterPolicy,
        filterPolicyScope,
        message: values.body,
        messageAttributes: parseAttributes(values.attributes),
      })
    ).matches;
  if (filterPolicy && !(await passes(scope))) {
    const [other, part] = scope === 'MessageBody' ? ['MessageAttributes', 'attributes'] : ['MessageBody', 'body'];
    // A nested filter is refused for attributes.
    const otherPasses = await passes(other).catch(() => false);
    return [
      badge('bad', 'filtered out'),
      otherPasses && hint(`The ${part} would match. Set FilterPolicyScope to ${other}.`),
    ];
  }
  if (subscription.PendingConfirmation === 'true') return badge('bad', 'gets nothing: unconfirmed');
  if (isReplayOnly(subscription)) return badge('bad', 'gets nothing: replay only');
  return badge('good', filterPolicy ? 'passes the filter' : 'no filter');
}

/** @param {import('../parts.js').TabProps} props */
export function Subscription({ name: topicArn, query: { open, page }, resource }) {
  const found = useLoad(async () => {
    const { subscriptions } = await call('Topic/ListSubscriptionsByTopic', { topicArn, nextToken: page });
    const listed = subscriptions.find((one) => shortId(one.subscriptionArn) === open);
    if (!listed) throw new Error('This subscription has ended.');
    return readSubscription(listed.subscriptionArn, resource);
  }, [open, resource.links]);
  return [
    link(here({ open: '' }), '← All subscriptions'),
    loaded(found, ({ attributes, tone, why }) => {
      const subscriptionArn = attributes.SubscriptionArn;
      const read = () => readAttributes(subscriptionArn);
      /** @type {import('./settings.js').Setter} */
      const set = (attributeName, value, change) =>
        change('Topic/SetSubscriptionAttributes', {
          subscriptionArn,
          attributeName,
          attributeValue: value || undefined,
        });
      return [
        card(
          endpointName(attributes),
          [
            notice(tone, why),
            facts({
              Protocol: attributes.Protocol,
              Waiting: attributes.DeliveriesWaiting,
              'Failed for good': attributes.DeliveriesFailed,
            }),
          ],
          tryMessage([attributes]),
          Number(attributes.DeliveriesFailed) > 0 && redeliver(subscriptionArn),
          unsubscribe(topicArn, attributes),
        ),
        columns(
          card(
            'Attempts',
            html`<${Attempts}
              source=${subscriptionArn}
              ifNone=${hint('None is recorded. For queues and streams only failures are.')}
            />`,
          ),
          card('Settings', settingsTable(attributes, { meanings: SETTINGS, read, set })),
        ),
      ];
    }),
  ];
}

/** @param {string} subscriptionArn */
const redeliver = (subscriptionArn) =>
  action('Redeliver', {
    title: 'Redeliver what has failed',
    read: () => readAttributes(subscriptionArn),
    effect: ({ DeliveriesFailed }) => `${some(DeliveriesFailed, 'message')} will be sent again.`,
    run: async (_, { change }) => {
      const pages = await allPages((nextToken) => change('Topic/Redeliver', { subscriptionArn, nextToken }));
      return `${some(sum(pages.map((page) => page.count)), 'message')} queued for another attempt.`;
    },
  });

/**
 * @param {string} topic
 * @param {Attributes} attributes
 */
const unsubscribe = (topic, attributes) =>
  action('Unsubscribe', {
    title: `Unsubscribe ${endpointName(attributes)}`,
    style: 'bad',
    read: () => readAttributes(attributes.SubscriptionArn),
    // Nothing counts what waits for a queue or a stream.
    effect: ({ DeliveriesWaiting, DeliveriesFailed }) =>
      'It will get no further message, and ' +
      (DeliveriesWaiting
        ? some(sum([DeliveriesWaiting, DeliveriesFailed]), 'undelivered message')
        : 'any that still wait for it') +
      ' will be dropped.',
    run: (_, { change }) => change('Topic/Unsubscribe', { subscriptionArn: attributes.SubscriptionArn }),
    leadsTo: () => ['topics', topic],
  });
