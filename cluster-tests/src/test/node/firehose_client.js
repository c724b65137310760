// Puts the numbers from 0: firehose_client.js ENDPOINT COUNT, into "javascript" by AWS's SDK and "winston" by a logger.
'use strict';

const { Agent } = require('node:http');
const { Firehose } = require('@aws-sdk/client-firehose');
const winston = require('winston');
const FirehoseTransport = require('winston-firehose');

const [endpoint, count] = process.argv.slice(2);
const options = { endpoint, region: 'us-east-1' };

async function main() {
  const firehose = new Firehose(options);
  for (let from = 0; from < Number(count); from += 500) {
    const Records = Array.from({ length: 500 }, (_, i) => ({ Data: Buffer.from(String(from + i)) }));
    await firehose.putRecordBatch({ DeliveryStreamName: 'javascript', Records });
  }
  const transport = new FirehoseTransport({
    streamName: 'winston',
    // The logger does not wait for its puts.
    firehoseOptions: { ...options, httpOptions: { agent: new Agent({ keepAlive: true, maxSockets: 16 }) } },
    formatter: (entry) => entry.message,
  });
  const logger = winston.createLogger({ transports: [transport] });
  for (let number = 0; number < Number(count); number++) {
    logger.info(String(number));
  }
}

main();
