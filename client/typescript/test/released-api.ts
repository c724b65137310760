// Uses all of the released API, so it stops compiling when a change would break a program. Add to it after a release;
// never change what is here.
import type { Interceptor } from '@grpc/grpc-js';
import { Client, consume, Producer, Publisher, Putter, Sender, SluiceError, work } from '..';
import type { api, Batch, CallOptions, ConsumeOptions, HandlerContext, Service, Settings, WorkOptions } from '..';

declare function hasType<T>(value: T): T;
declare const signal: AbortSignal;
type Added<Result> = Promise<{ stored: Promise<Result> }>;

const client = new Client();
new Client({ tls: {} }).close();
new Client(hasType<Settings>({ endpoints: [''], credentials: '', tls: { ca: '', cert: '', key: '' }, timeoutMs: 1 }));
hasType<Service<'QueueService'>>(client.queues);
hasType<Service<'TopicService'>>(client.topics);
hasType<Service<'StreamService'>>(client.streams);
hasType<Service<'ConsumerGroupService'>>(client.groups);
hasType<Service<'AdminService'>>(client.service('AdminService'));
hasType<Promise<api.SendMessageResponse>>(client.queues.sendMessage({ queueUrl: '', messageBody: '' }));
client.queues.sendMessage({}, hasType<CallOptions>({ signal }));
client.queues.sendMessage({}, {});
client.stub('QueueService').consume().cancel();

hasType<Error>(new SluiceError('code', 'message'));
hasType<{ code: string; name: 'SluiceError'; temporary: boolean }>(new SluiceError('code', 'message', { cause: 1 }));

declare const message: api.SendMessageBatchRequestEntryInit;
declare const publication: api.PublishBatchRequestEntryInit;
declare const record: { partitionKey: string; data: Uint8Array };
hasType<Added<api.SendMessageBatchResultEntry>>(new Sender(client, 'queue').add(message));
hasType<Added<api.PublishBatchResultEntry>>(new Publisher(client, 'topic').add(publication));
hasType<Added<api.PutRecordsResultEntry>>(new Putter(client, 'stream').add(record));

class OwnProducer extends Producer<string, number> {
  protected override readonly batchMax = 3;

  protected keyOf(entry: string): string | undefined {
    return this.name + entry;
  }

  protected async call(entries: string[]): Promise<(number | Error)[]> {
    hasType<Client>(this.client);
    return entries.map((entry) => entry.length);
  }
}
for (const kind of [Sender, Publisher, Putter, OwnProducer]) {
  hasType<Promise<void>>(new kind(client, 'name', 1024).flush());
}

declare const handle: (message: api.Message) => unknown;
hasType<Promise<void>>(work(client, 'queue', handle));
work(client, '', handle, {});
work(client, '', handle, hasType<WorkOptions>({ signal, concurrency: 1, batch: 1, leaseSeconds: 1, retrySeconds: 1 }));

declare const onCheckpoint: (checkpoint: api.ShardCheckpoint) => void;
hasType<AsyncGenerator<api.ShardRecords, void>>(consume(client, { streamName: '', groupName: '' }));
consume(client, hasType<ConsumeOptions>({ streamName: '', groupName: '', memberName: '', signal, onCheckpoint }));

declare const interceptor: Interceptor;
new Client({ tokenFile: '', role: '', interceptors: [interceptor], channelOptions: { 'grpc.keepalive_time_ms': 1 } });
client.queues.sendMessage({}, { timeoutMs: 1, metadata: { name: 'value' } });

class OrderedProducer extends Producer<string, number> {
  protected keyOf(entry: string): string {
    return entry;
  }

  protected override prepare(entry: string): string {
    return super.prepare(entry);
  }

  protected override promisesOrder(): boolean {
    return true;
  }

  protected async call(entries: string[], options?: CallOptions): Promise<number[]> {
    options?.signal?.throwIfAborted();
    this.allowBatchesOf(3);
    return entries.map((entry) => entry.length);
  }
}
new OrderedProducer(client, 'name').resume();
new Sender(client, 'name').resume('key');

work(client, '', (_, context: HandlerContext) => hasType<AbortSignal>(context.signal));
work(client, '', handle, { retrySecondsMax: 1, timeoutMs: 1, drainMs: 1, name: '' });

declare const batch: Batch;
hasType<AsyncGenerator<Batch, void>>(consume(client, { streamName: '', groupName: '', deadLetterQueue: '' }));
hasType<AbortSignal>(batch.signal);
batch.records.forEach((failed) => batch.deadLetter(failed, new Error('reason')));
