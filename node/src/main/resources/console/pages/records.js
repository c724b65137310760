// The records of a shard, from a time on.
import { call } from '../api.js';
import { bytes, fromBase64, shardName } from '../format.js';
import { filters } from '../forms.js';
import { useLoad } from '../load.js';
import { body, card, clipped, empty, facts, link, loaded, pager, table, time } from '../parts.js';
import { here } from '../route.js';
import { isClosed, listShards } from './shards.js';

const PAGE = 25;

/** @param {import('../parts.js').TabProps} props */
export function Records({ name: streamName, query: { shard, from, page, open } }) {
  const found = useLoad(
    async () => {
      const shards = await listShards(streamName);
      const position = page
        ? { shardIteratorType: 'AFTER_SEQUENCE_NUMBER', startingSequenceNumber: page }
        : from
          ? { shardIteratorType: 'AT_TIMESTAMP', timestamp: String(Date.parse(from)) }
          : { shardIteratorType: 'TRIM_HORIZON' };
      const { shardIterator } = await call('Stream/GetShardIterator', {
        streamName,
        shardId: shard ?? shards[0].shardId,
        ...position,
      });
      const { records, recordsBehindLatest } = await call('Stream/GetRecords', { shardIterator, limit: PAGE });
      return {
        shards,
        rest: Number(recordsBehindLatest),
        records: records.map((one) => ({ ...one, size: atob(one.data).length, text: fromBase64(one.data) })),
      };
    },
    [shard, from, page],
    false,
  );
  return loaded(found, ({ shards, records, rest }) => {
    const opened = records.find((one) => one.sequenceNumber === open);
    if (opened)
      return [
        link(here({ open: '' }), '← All records'),
        card('Record', [
          facts({
            'Partition key': opened.partitionKey,
            'Sequence number': open,
            Arrived: time(opened.approximateArrivalTimestamp),
            Size: bytes(opened.size),
          }),
          body(opened.text),
        ]),
      ];
    return card('', [
      filters({
        shard: {
          label: 'Shard',
          options: Object.fromEntries(
            shards.map((one) => [one.shardId, shardName(one.shardId) + (isClosed(one) ? ' (closed)' : '')]),
          ),
        },
        from: { label: 'From (the oldest if empty)', type: 'datetime-local' },
      }),
      table(
        records,
        {
          Data: (one) => link(here({ open: one.sequenceNumber }), clipped(one.text)),
          'Partition key': (one) => one.partitionKey,
          Arrived: (one) => time(one.approximateArrivalTimestamp),
          '#Size': (one) => bytes(one.size),
        },
        empty('This shard has no record from there on.', `stream put ${streamName} --key user-1 'hello'`),
      ),
      pager(rest > 0 && records[records.length - 1].sequenceNumber),
    ]);
  });
}
