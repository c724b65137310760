import { Producer } from './batching';
import type { CallOptions } from './calls';
import { requireValid } from './contracts';
import { SluiceError } from './errors';
import type * as api from './generated/api';
import { currentHeader } from './tracing';

type Message = api.SendMessageBatchRequestEntryInit;
type Publication = api.PublishBatchRequestEntryInit;
type StreamRecord = { partitionKey: string; data: Uint8Array };

const numbered = <Entry>(entries: Entry[]) => entries.map((entry, index) => ({ ...entry, id: `${index}` }));

function inOrder<Result extends { id: string }>(response: {
  successful: Result[];
  failed: api.BatchResultErrorEntry[];
}) {
  const outcomes: (Result | Error)[] = [];
  for (const one of response.successful) outcomes[Number(one.id)] = one;
  for (const one of response.failed) outcomes[Number(one.id)] = new SluiceError(one.code, one.message);
  return outcomes;
}

/** Sends to one queue in batches, each message group in order. */
export class Sender extends Producer<Message, api.SendMessageBatchResultEntry> {
  protected override promisesOrder() {
    return this.name.endsWith('.fifo');
  }

  protected override prepare(entry: Message) {
    requireValid('SendMessageBatchRequestEntry', entry);
    const stringValue = currentHeader();
    if (!stringValue) return entry;
    const trace = { AWSTraceHeader: { dataType: 'String', stringValue } };
    return { ...entry, messageSystemAttributes: { ...trace, ...entry.messageSystemAttributes } };
  }

  protected keyOf(entry: Message) {
    return entry.messageGroupId;
  }

  protected async call(entries: Message[], options?: CallOptions) {
    const request = { queueUrl: this.name, entries: numbered(entries), stopGroupAtFailure: true };
    return inOrder(await this.client.queues.sendMessageBatch(request, options));
  }
}

/** Publishes to one topic in batches, each message group in order. */
export class Publisher extends Producer<Publication, api.PublishBatchResultEntry> {
  protected override promisesOrder() {
    return this.name.endsWith('.fifo');
  }

  protected override prepare(entry: Publication) {
    requireValid('PublishBatchRequestEntry', entry);
    return { ...entry, traceHeader: entry.traceHeader || currentHeader() };
  }

  protected keyOf(entry: Publication) {
    return entry.messageGroupId;
  }

  protected async call(entries: Publication[], options?: CallOptions) {
    const request = { topicArn: this.name, publishBatchRequestEntries: numbered(entries), stopGroupAtFailure: true };
    return inOrder(await this.client.topics.publishBatch(request, options));
  }
}

/** Puts to one stream in batches, each key in order. */
export class Putter extends Producer<StreamRecord, api.PutRecordsResultEntry> {
  protected override readonly batchMax = 500;

  protected override promisesOrder() {
    return true;
  }

  protected override prepare(record: StreamRecord) {
    requireValid('PutRecordsRequestEntry', record);
    return record;
  }

  /** A string would be taken for base64. */
  protected keyOf({ partitionKey, data }: StreamRecord) {
    if (!/^.{1,256}$/su.test(partitionKey ?? '')) throw new RangeError('a partition key has 1 to 256 characters');
    if (!ArrayBuffer.isView(data)) throw new TypeError('data must be a Buffer or a Uint8Array');
    return partitionKey;
  }

  protected async call(records: StreamRecord[], options?: CallOptions) {
    const response = await this.client.streams.putRecords({ streamName: this.name, records }, options);
    return response.records.map((one) => (one.errorCode ? new SluiceError(one.errorCode, one.errorMessage) : one));
  }
}
