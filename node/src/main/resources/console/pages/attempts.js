// Attempts to deliver. Without a provider, mail, SMS and push are captured there.
import { allPages, call } from '../api.js';
import { duration, nameOf, shortId } from '../format.js';
import { filters } from '../forms.js';
import { useLoad } from '../load.js';
import { badge, body, card, empty, heading, hint, html, loaded, pager, table, time } from '../parts.js';

const SHOWN_MAX = 50;

/**
 * @param {{source: string, ifNone: import('../parts.js').Content}} props the ARN of a subscription, or the protocol
 *   of direct messages
 */
export function Attempts({ source, ifNone }) {
  const found = useLoad(
    () => allPages((nextToken) => call('Topic/ListDeliveryAttempts', { subscriptionArn: source, nextToken })),
    [source],
  );
  return loaded(found, (pages) =>
    table(
      pages
        .flatMap((page) => page.attempts)
        .toSorted((a, b) => Number(b.millis) - Number(a.millis))
        .slice(0, SHOWN_MAX),
      {
        Time: (one) => [time(one.millis), hint(`attempt ${one.attempt}, ${duration(one.durationMillis)}`)],
        Outcome: (one) =>
          badge(
            one.outcome === 'FAILED' ? 'bad' : one.outcome === 'RETRYING' ? 'warn' : 'good',
            `${one.outcome.toLowerCase()} ${one.status || ''}`.trim(),
          ),
        Text: (one) => one.answer && body(one.answer),
      },
      ifNone,
    ),
  );
}

/** @param {import('../route.js').Route} route */
export function Inbox({ query: { to, page } }) {
  const found = useLoad(() => call('Topic/ListSubscriptions', { nextToken: page }), [page], false);
  return [
    heading('Mail, SMS, push'),
    hint('In development mode, messages without a provider are captured here instead of being sent.'),
    card(
      '',
      loaded(found, ({ subscriptions, nextToken }) => {
        const sources = [
          ...subscriptions
            .filter((one) => /^(email|sms|application)/.test(one.protocol))
            .map((one) => ({
              id: `${nameOf(one.topicArn)}:${shortId(one.subscriptionArn)}`,
              arn: one.subscriptionArn,
              title: `${one.endpoint} (${nameOf(one.topicArn)})`,
            })),
          { id: 'sms', arn: 'sms', title: 'SMS without a topic' },
          { id: 'push', arn: 'application', title: 'Push without a topic' },
        ];
        return [
          filters({
            to: { label: 'Recipient', options: Object.fromEntries(sources.map(({ id, title }) => [id, title])) },
          }),
          html`<${Attempts}
            source=${(sources.find(({ id }) => id === to) ?? sources[0]).arn}
            ifNone=${empty('Nothing was sent to this recipient.', 'topic subscribe TOPIC name@example.com')}
          />`,
          pager(nextToken),
        ];
      }),
    ),
  ];
}
