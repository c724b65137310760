// The AWS SDK for JavaScript sends each text through a topic and through a stream, and reads both, while a node dies.
// A text counts as received when it came both ways. Arguments and output are those of aws_client.js.
'use strict';

const { parseArgs } = require('node:util');
const { setTimeout: sleep } = require('node:timers/promises');
const { Kinesis } = require('@aws-sdk/client-kinesis');
const { SNS } = require('@aws-sdk/client-sns');
const { SQS } = require('@aws-sdk/client-sqs');
const { reportHalfSent } = require('./half_sent');

const string = { type: 'string' };
const { values: options } = parseArgs({
  options: { queue: string, addresses: string, messages: string, seconds: string },
});
const deadline = Date.now() + options.seconds * 1000;
const say = (line) => console.log(JSON.stringify(line));

// Calls the next endpoint when one does not answer.
function failover(Service) {
  const clients = options.addresses.split(',').map((endpoint) => new Service({ endpoint, region: 'us-east-1' }));
  let current = 0;
  return async (operation, input) => {
    for (;; current++) {
      try {
        return await clients[current % clients.length][operation](input);
      } catch (error) {
        if (error.$fault === 'client' || Date.now() > deadline) throw error;
        await sleep(100);
      }
    }
  };
}

async function readStream(kinesis, StreamName) {
  const texts = new Set();
  for (const { ShardId } of (await kinesis('listShards', { StreamName })).Shards) {
    const start = { StreamName, ShardId, ShardIteratorType: 'AT_TIMESTAMP', Timestamp: new Date(Date.now() - 600000) };
    let page = { NextShardIterator: (await kinesis('getShardIterator', start)).ShardIterator };
    do {
      page = await kinesis('getRecords', { ShardIterator: page.NextShardIterator, Limit: 40 });
      page.Records.forEach((record) => texts.add(Buffer.from(record.Data).toString()));
    } while (page.Records.length > 0);
  }
  return texts;
}

async function main() {
  const [sqs, sns, kinesis] = [SQS, SNS, Kinesis].map(failover);
  const name = options.queue;
  const { QueueUrl } = await sqs('createQueue', { QueueName: name });
  const { TopicArn } = await sns('createTopic', { Name: name });
  await sns('subscribe', { TopicArn, Protocol: 'sqs', Endpoint: TopicArn.replace(':sns:', ':sqs:') });
  await kinesis('createStream', { StreamName: name, ShardCount: 3 });

  const sent = Array.from({ length: options.messages }, (_, number) => `${number} "ä€😀" <&>\r\n`);
  for (const [number, text] of sent.entries()) {
    if (number === sent.length >> 1) await reportHalfSent();
    await sns('publishBatch', { TopicArn, PublishBatchRequestEntries: [{ Id: 'one', Message: text }] });
    await kinesis('putRecords', { StreamName: name, Records: [{ PartitionKey: text, Data: Buffer.from(text) }] });
  }

  const records = await readStream(kinesis, name);
  say({ event: 'half_received' });
  const messages = new Set();
  while (messages.size < sent.length && Date.now() < deadline) {
    const { Messages = [] } = await sqs('receiveMessage', { QueueUrl, MaxNumberOfMessages: 10, WaitTimeSeconds: 1 });
    Messages.forEach((message) => messages.add(JSON.parse(message.Body).Message));
  }

  const received = sent.filter((text) => records.has(text) && messages.has(text)).length;
  const invented = [...records, ...messages].filter((text) => !sent.includes(text)).length;
  say({ sent: sent.length, received, lost: sent.length - received, invented });
}

main().then(() => process.exit(0));
