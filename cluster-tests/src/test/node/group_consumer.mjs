// A member of a consumer group. Arguments and output are those of group_consumer.py.
import { Client, consume } from 'sluice-client';

const [endpoints, streamName, groupName, memberName] = process.argv.slice(2);
const show = (lease, fields) =>
  console.log(JSON.stringify({ shard: lease.shardId, fencing_number: lease.fencingNumber, ...fields }));
const onCheckpoint = ({ lease, sequenceNumber }) => show(lease, { checkpoint: sequenceNumber });

const client = new Client({ endpoints: endpoints.split(',') });
for await (const { lease, records } of consume(client, { streamName, groupName, memberName, onCheckpoint })) {
  for (const one of records) {
    show(lease, { sequence_number: one.sequenceNumber, key: one.partitionKey, data: one.data.toString() });
  }
}
