// One subscription, and why it gets what it gets.
import { allPages, call } from '../api.js';
import { nameOf, parseAttributes, shortId, some, sum } from '../format.js';
import { MESSAGE_FIELDS, action } from '../forms.js';
import { useLoad } from '../load.js';
import { badge, card, columns, facts, hint, html, link, loaded, notice, table } from '../parts.js';
import { go, here } from '../route.js';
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

/**
 * @param {string} subscriptionArn
 * @param {Api.ResourceSummary} topic
 */
export async function readSubscription(subscriptionArn, topic) {
  const { attributes } = await call('Topic/GetSubscriptionAttributes', { subscriptionArn });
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
  if (attributes.ReplayPolicy?.includes('EndingPoint'))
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
    fields:
      subscriptions.length === 1
        ? { ...MESSAGE_FIELDS, filter: { label: 'Filter (not saved)', lines: 3, value: subscriptions[0].FilterPolicy } }
        : MESSAGE_FIELDS,
    run: async (values) =>
      table(await Promise.all(subscriptions.map(async (one) => [endpointName(one), await verdict(one, values)])), {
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
  if (!filterPolicy || (await passes(scope))) return badge('good', filterPolicy ? 'passes the filter' : 'no filter');
  return [
    badge('bad', 'filtered out'),
    scope !== 'MessageBody' &&
      (await passes('MessageBody')) &&
      hint('The body would match. Set FilterPolicyScope to MessageBody.'),
  ];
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
          Number(attributes.DeliveriesFailed) > 0 &&
            action('Redeliver', {
              title: 'Redeliver what has failed',
              effect: () => `${some(attributes.DeliveriesFailed, 'message')} will be sent again.`,
              run: () => allPages((nextToken) => call('Topic/Redeliver', { subscriptionArn, nextToken })),
            }),
          action('Unsubscribe', {
            title: `Unsubscribe ${endpointName(attributes)}`,
            style: 'bad',
            effect: () =>
              `It will get no further message, and ${some(sum([attributes.DeliveriesWaiting ?? 0, attributes.DeliveriesFailed ?? 0]), 'undelivered message')} will be dropped.`,
            run: () => call('Topic/Unsubscribe', { subscriptionArn }).then(() => go('topics', topicArn)),
          }),
        ),
        columns(
          card(
            'Attempts',
            html`<${Attempts}
              source=${subscriptionArn}
              ifNone=${hint('None is recorded. For queues and streams only failures are.')}
            />`,
          ),
          card(
            'Settings',
            settingsTable(attributes, SETTINGS, (attributeName, value) =>
              call('Topic/SetSubscriptionAttributes', {
                subscriptionArn,
                attributeName,
                attributeValue: value || undefined,
              }),
            ),
          ),
        ),
      ];
    }),
  ];
}
