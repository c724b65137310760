// The queues, topics or streams of the account: one call for a page, however many there are.
import { call } from '../api.js';
import { count, duration } from '../format.js';
import { action, filters } from '../forms.js';
import { useLoad } from '../load.js';
import { badge, card, empty, heading, hint, loaded, notice, pager, resourceLink, table } from '../parts.js';
import { limitBar, queueLimit, size, sizeNote } from '../sizes.js';

const PAGE = 100;

/** @type {(name: string, attribute: string) => Record<string, string>} */
const fifo = (name, attribute) => (name.endsWith('.fifo') ? { [attribute]: 'true' } : {});
const NAME = { name: { label: 'Name (ending in .fifo for ordered delivery)', required: true } };

/**
 * @typedef {object} Kind
 * @property {string} title
 * @property {Record<string, import('../forms.js').Field>} fields
 * @property {(values: Record<string, string>, change: import('./settings.js').Change) => Promise<unknown>} create
 * @property {Record<string, (one: Api.ResourceSummary) => import('../parts.js').Content>} cells
 */

/** @type {Record<string, Kind>} */
const KINDS = {
  queue: {
    title: 'Queues',
    fields: NAME,
    create: ({ name }, change) => change('Queue/CreateQueue', { queueName: name, attributes: fifo(name, 'FifoQueue') }),
    cells: {
      '#Waiting': (one) => count(one.backlog),
      '#In flight': (one) => count(one.inFlight),
      '#Delayed': (one) => count(one.delayed),
      '#Oldest': (one) => duration(one.ageMillis),
      '#In/s': (one) => count(one.inPerSecond),
      '#Out/s': (one) => count(one.outPerSecond),
      '#Size': size,
      Limit: (one) => limitBar(queueLimit(one)),
    },
  },
  topic: {
    title: 'Topics',
    fields: NAME,
    create: ({ name }, change) => change('Topic/CreateTopic', { name, attributes: fifo(name, 'FifoTopic') }),
    cells: {
      '#Subscriptions': (one) => count(one.subscriptions),
      '#Undelivered': (one) => count(one.backlog),
      '#Published/s': (one) => count(one.inPerSecond),
      '#Size': size,
    },
  },
  stream: {
    title: 'Streams',
    fields: {
      name: { label: 'Name', required: true },
      shards: { label: 'Shards', type: 'number', value: '2', required: true },
    },
    create: ({ name, shards }, change) =>
      change('Stream/CreateStream', { streamName: name, shardCount: Number(shards) }),
    cells: {
      'Slowest consumer group': (one) => one.slowestGroup,
      '#Unread': (one) => count(one.backlog),
      '#Behind': (one) => duration(one.ageMillis),
      '#Shards': (one) => count(one.shards),
      '#Put/s': (one) => count(one.inPerSecond),
      '#Size': size,
    },
  },
};

/** @param {import('../route.js').Route} route */
export function List({ section, query: { search, order, page } }) {
  const kind = section.slice(0, -1);
  const { title, fields, create, cells } = KINDS[kind];
  const offset = Number(page ?? 0);
  const found = useLoad(
    () => call('Overview/ListResources', { kind, search, order, offset, limit: PAGE }),
    [search, order, offset],
  );
  return [
    heading(
      title,
      action('Create', {
        title: `Create a ${kind}`,
        style: 'primary',
        fields,
        run: (values, { change }) => create(values, change),
        leadsTo: ({ name }) => [section, name],
      }),
    ),
    card('', [
      filters({
        search: { label: 'Name contains', type: 'search', example: 'Press / to search' },
        order: {
          label: 'Order',
          options: {
            '': 'By name',
            backlog: 'Most waiting',
            bytes: 'Largest',
            age: 'Oldest work',
            rate: 'Busiest',
            attention: 'Only problems',
          },
        },
      }),
      loaded(found, ({ resources, total, incomplete }) => [
        table(
          resources,
          { Name: (one) => [resourceLink(kind, one.name), ' ', marks(one)], ...cells },
          empty(
            search || order ? `No ${kind} matches.` : `There is no ${kind} that this key may see.`,
            `${kind} create NAME`,
          ),
        ),
        sizeNote(resources),
        resources.length > 0 && hint(`${count(offset + 1)} to ${count(offset + resources.length)} of ${count(total)}`),
        incomplete &&
          notice('warn', 'This account is too large to be read in one call, so some rows or figures are missing.'),
        pager(offset + PAGE < total && String(offset + PAGE)),
      ]),
    ]),
  ];
}

/** @param {Api.ResourceSummary} one */
const marks = (one) => [
  one.full && badge('bad', 'full'),
  one.deadLetterQueue && badge(Number(one.backlog) ? 'bad' : 'muted', 'dead letters'),
  Number(one.withheld) > 0 && badge('warn', 'held back'),
  one.failingSubscriptions > 0 && badge('bad', `${one.failingSubscriptions} failing`),
];
