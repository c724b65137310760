'use strict';

// Prints the records that lifion-kinesis reads: lifion_consumer.js ENDPOINT STREAM

const Kinesis = require('lifion-kinesis');

const [endpoint, streamName] = process.argv.slice(2);
const consumer = new Kinesis({
  endpoint,
  streamName,
  consumerGroup: 'lifion',
  initialPositionInStream: 'TRIM_HORIZON',
  leaseAcquisitionInterval: 2000,
  dynamoDb: { endpoint, tableName: 'lifion', tags: { team: 'shop' } },
  logger: { error: console.error },
});
consumer.on('data', ({ records }) => records.forEach(({ data }) => console.log(JSON.stringify(data))));
consumer.startConsumer();
