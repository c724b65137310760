// The consumer groups and pipes of a stream.
import { call } from '../api.js';
import { count, duration, shardName, some, sum } from '../format.js';
import { action } from '../forms.js';
import { useLoad } from '../load.js';
import { card, empty, hint, html, loadBar, loaded, notice, pager, table } from '../parts.js';
import { Pipes } from './pipes.js';

const PAGE = 10;

/** @param {import('../parts.js').TabProps} props */
export function Consumers({ name: streamName, query: { page } }) {
  const offset = Number(page ?? 0);
  const groups = useLoad(() => call('ConsumerGroup/ListConsumerGroups', { streamName }), []);
  return [
    loaded(groups, ({ groupNames }) => [
      groupNames
        .slice(offset, offset + PAGE)
        .map((groupName) => html`<${Group} key=${groupName} streamName=${streamName} groupName=${groupName} />`),
      !groupNames.length &&
        card('Consumer groups', empty('No consumer group reads this stream.', `stream consume ${streamName} billing`)),
      pager(offset + PAGE < groupNames.length && String(offset + PAGE)),
    ]),
    html`<${Pipes} source=${{ streamName }} />`,
  ];
}

/** @param {{streamName: string, groupName: string}} props */
function Group({ streamName, groupName }) {
  const group = { streamName, groupName };
  const found = useLoad(() => call('ConsumerGroup/DescribeConsumerGroup', group), []);
  return card(
    groupName,
    loaded(found, ({ memberNames, shards }) => {
      const worst = Math.max(...shards.map((one) => Number(one.lagRecords)));
      return [
        memberNames.length ? hint(some(memberNames.length, 'member')) : notice('warn', 'No member is running.'),
        table(
          shards.filter((one) => one.state !== 'DONE'),
          {
            Shard: (one) => shardName(one.shardId),
            Owner: (one) => one.owner || '–',
            Lag: (one) => loadBar(Number(one.lagRecords) / worst),
            '#Unread': (one) => count(one.lagRecords),
            '#Behind': (one) => duration(one.lagMillis),
          },
        ),
      ];
    }),
    reset(group),
    !groupName.startsWith('pipe:') &&
      action('Delete group', {
        title: `Delete the consumer group ${groupName}`,
        style: 'bad',
        effect: () => 'Its checkpoints will be deleted. The records stay.',
        run: (_, { change }) => change('ConsumerGroup/DeleteConsumerGroup', group),
      }),
  );
}

/** @param {{streamName: string, groupName: string}} group */
function reset(group) {
  const request = (/** @type {Record<string, string>} */ { type, at }) => ({
    ...group,
    position: { type, timestamp: at && type === 'AT_TIMESTAMP' ? String(Date.parse(at)) : undefined },
  });
  return action('Reset', {
    title: `Reset ${group.groupName}`,
    showsResult: true,
    fields: {
      type: {
        label: 'Position',
        options: { AT_TIMESTAMP: 'a time', TRIM_HORIZON: 'the oldest record', LATEST: 'the end' },
      },
      at: { label: 'That time', type: 'datetime-local' },
    },
    read: (values) => call('ConsumerGroup/ResetConsumerGroup', { ...request(values), dryRun: true }),
    effect: resetCounts,
    run: async (values, { change, seen, isRepeat }) => {
      const done = await change('ConsumerGroup/ResetConsumerGroup', request(values));
      // A repeat counts from where the first try may have put the checkpoints.
      return notice('good', 'It is reset. ', resetCounts(isRepeat ? seen : done));
    },
  });
}

/** @param {Api.ResetConsumerGroupResponse} response */
function resetCounts({ shards }) {
  const repeated = sum(shards.map((one) => one.repeatedRecords));
  const most = sum(shards.map((one) => one.repeatedRecordsMax));
  const skipped = count(sum(shards.map((one) => one.skippedRecords)));
  return most > repeated
    ? `${count(repeated)} to ${some(most, 'record')} will be read again, and ${skipped} skipped. ` +
        'Only a running member knows how far it has read beyond its checkpoint.'
    : `${some(repeated, 'record')} will be read again, and ${skipped} skipped.`;
}
