// What needs attention, and the rates of the whole account.
import { call } from '../api.js';
import { chart, useHistory } from '../chart.js';
import { count, duration, some } from '../format.js';
import { useLoad } from '../load.js';
import { badge, card, columns, empty, heading, hint, link, loaded, resourceLink, table } from '../parts.js';
import { href } from '../route.js';
import { queueLimit } from '../sizes.js';

const KINDS = ['queue', 'topic', 'stream'];

export function Home() {
  const problems = useLoad(() => listAll('attention', 8), []);
  const busiest = useLoad(() => listAll('rate', 6), []);
  return [
    heading('Home'),
    card(
      'Needs attention',
      loaded(problems, (all) =>
        table(
          all.map((one) => ({ ...one, ...problem(one) })).toSorted((a, b) => a.tone.localeCompare(b.tone)),
          {
            Problem: (one) => badge(one.tone, one.label),
            Where: (one) =>
              one.arn.includes(':firehose:')
                ? link(href(['firehose']), one.name)
                : resourceLink(one.kind, one.name, one.tab),
            Details: (one) => one.text,
          },
          hint('Nothing: no full queues, no dead letters, no failed deliveries, and no work older than a minute.'),
        ),
      ),
    ),
    columns(
      chart('Queues, per second', useHistory('queue'), { In: 'inPerSecond', Out: 'outPerSecond' }),
      chart('Topics, per second', useHistory('topic'), { Published: 'inPerSecond' }),
      chart('Streams, per second', useHistory('stream'), { Put: 'inPerSecond' }),
    ),
    card(
      'Busiest',
      loaded(busiest, (all) =>
        table(
          all.toSorted((a, b) => b.inPerSecond - a.inPerSecond).slice(0, 6),
          {
            Name: (one) => resourceLink(one.kind, one.name),
            Kind: (one) => one.kind,
            '#In/s': (one) => count(one.inPerSecond),
            '#Waiting': (one) => count(one.backlog),
            '#Oldest': (one) => duration(one.ageMillis),
          },
          empty('There is no queue, topic or stream that this key may see.', 'queue create orders'),
        ),
      ),
    ),
  ];
}

/**
 * @param {string} order
 * @param {number} limit of each kind
 */
async function listAll(order, limit) {
  const pages = await Promise.all(KINDS.map((kind) => call('Overview/ListResources', { kind, order, limit })));
  return pages.flatMap((page, i) => page.resources.map((resource) => ({ kind: KINDS[i], ...resource })));
}

/**
 * @param {Api.ResourceSummary} one
 * @returns {{tone: 'bad' | 'warn', label: string, tab: string, text: string}}
 */
function problem(one) {
  if (one.readFailure) return { tone: 'bad', label: 'Unreadable data', tab: '', text: one.readFailure };
  if (one.full)
    return {
      tone: 'bad',
      label: 'Full',
      tab: 'settings',
      text: `At its limit of ${queueLimit(one)?.text}, so sends are refused`,
    };
  if (one.failingPipe)
    return {
      tone: 'bad',
      label: 'Pipe fails',
      tab: one.arn.includes(':sqs:') ? 'pipes' : 'consumers',
      text: `${one.failingPipe}: ${one.pipeError}`,
    };
  if (one.failingSubscriptions)
    return {
      tone: 'bad',
      label: 'Deliveries fail',
      tab: '',
      text: `${one.failingSubscriptions} of ${some(one.subscriptions, 'subscription')}: ${one.links
        .filter((to) => to.failing)
        .slice(0, 3)
        .map((to) => to.name)
        .join(', ')}`,
    };
  if (one.deadLetterQueue) {
    const growth = one.inPerSecond ? `, and ${count(60 * one.inPerSecond)} more each minute` : '';
    return {
      tone: growth ? 'bad' : 'warn',
      label: 'Dead letters',
      tab: 'dead-letters',
      text: some(one.backlog, 'message') + growth,
    };
  }
  if (one.slowestGroup)
    return {
      tone: 'warn',
      label: 'Consumers lag',
      tab: 'consumers',
      text: `${one.slowestGroup} is ${duration(one.ageMillis)} and ${some(one.backlog, 'record')} behind`,
    };
  const cause = Number(one.withheld)
    ? '; a pause or a limit holds them back'
    : Number(one.inFlight) || one.outPerSecond
      ? ''
      : '; none is being worked on';
  return {
    tone: 'warn',
    label: 'Old messages',
    tab: '',
    text: `${count(one.backlog)} waiting, the oldest for ${duration(one.ageMillis)}${cause}`,
  };
}
