'use strict';

// A member of a consumer group on stock gRPC: group_consumer.js --protos FOLDER HOST:PORT,... STREAM GROUP MEMBER.
//
// Prints each record, and each checkpoint that was stored, as one line of JSON.

const { parseArgs } = require('node:util');
const grpc = require('@grpc/grpc-js');
const loader = require('@grpc/proto-loader');

const PASSING = [grpc.status.UNAVAILABLE, grpc.status.DEADLINE_EXCEEDED, grpc.status.RESOURCE_EXHAUSTED];

const { values, positionals } = parseArgs({ options: { protos: { type: 'string' } }, allowPositionals: true });
const [addresses, streamName, groupName, memberName] = positionals;
const definition = loader.loadSync('sluice/api/v1/consumer_group.proto', {
  includeDirs: [values.protos],
  longs: String,
  defaults: true,
});
const { ConsumerGroupService } = grpc.loadPackageDefinition(definition).sluice.api.v1;

function line(lease, fields) {
  return JSON.stringify({ shard: lease.shardId, fencing_number: lease.fencingNumber, ...fields }) + '\n';
}

async function handle(call, { assigned, records: batch, revoking, checkpointed }) {
  if (assigned) {
    call.write({ poll: assigned });
  } else if (batch) {
    const { lease, records, endOfShard } = batch;
    const lines = records.map((one) =>
      line(lease, { sequence_number: one.sequenceNumber, key: one.partitionKey, data: one.data.toString() }),
    );
    await new Promise((written) => process.stdout.write(lines.join(''), written));
    call.write({ checkpoint: { lease, sequenceNumber: records.at(-1)?.sequenceNumber, endOfShard } });
    call.write({ poll: lease });
  } else if (revoking) {
    call.write({ checkpoint: { lease: revoking, release: true } });
  } else if (checkpointed && !checkpointed.fenced) {
    process.stdout.write(line(checkpointed.checkpoint.lease, { checkpoint: checkpointed.checkpoint.sequenceNumber }));
  }
}

async function consume([address, ...others]) {
  const client = new ConsumerGroupService(address, grpc.credentials.createInsecure(), {
    'grpc.max_receive_message_length': 16 << 20,
  });
  const call = client.consumeStream();
  const heartbeats = setInterval(() => call.write({ heartbeat: {} }), 500);
  call.write({ join: { streamName, groupName, memberName } });
  try {
    for await (const response of call) {
      await handle(call, response);
    }
  } catch (error) {
    if (!PASSING.includes(error.code)) {
      throw error;
    }
    console.error(error.details);
  } finally {
    clearInterval(heartbeats);
    client.close();
  }
  setTimeout(consume, 100, [...others, address]);
}

consume(addresses.split(','));
