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
  /** @type {(values: Record<string, string>, dryRun: boolean) => Promise<Api.ResetConsumerGroupResponse>} */
  const reset = ({ type, at }, dryRun) =>
    call('ConsumerGroup/ResetConsumerGroup', {
      ...group,
      dryRun,
      position: { type, timestamp: at && type === 'AT_TIMESTAMP' ? String(Date.parse(at)) : undefined },
    });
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
    action('Reset', {
      title: `Reset ${groupName}`,
      fields: {
        type: {
          label: 'Position',
          options: { AT_TIMESTAMP: 'a time', TRIM_HORIZON: 'the oldest record', LATEST: 'the end' },
        },
        at: { label: 'That time', type: 'datetime-local' },
      },
      effect: (values) =>
        reset(values, true).then(
          ({ shards }) =>
            `${some(sum(shards.map((one) => one.repeatedRecords)), 'record')} will be read again, and ${count(sum(shards.map((one) => one.skippedRecords)))} skipped.`,
        ),
      run: (values) => reset(values, false),
    }),
    !groupName.startsWith('pipe:') &&
      action('Delete group', {
        title: `Delete the consumer group ${groupName}`,
        style: 'bad',
        effect: () => `${some(found.data?.shards.length ?? 0, 'checkpoint')} will be deleted. The records stay.`,
        run: () => call('ConsumerGroup/DeleteConsumerGroup', group),
      }),
  );
}
