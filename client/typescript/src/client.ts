import type { ServiceDefinition } from '@grpc/grpc-js';
import { type Api, api } from './contracts';
import { type CallOptions, call } from './calls';
import { Failover, type Node } from './failover';
import type { Settings } from './settings';
import { UnfinishedSends } from './unfinished';

export type { CallOptions };

type ServiceName = Extract<keyof Api, `${string}Service`>;
type Streaming = 'Consume' | 'ConsumeStream' | 'SubscribeToShard';

/** The unary calls of a service, as functions that return promises. */
export type Service<Name extends ServiceName, Methods = Api[Name]['service']> = {
  [
    Method in keyof Methods as string extends Method ? never : Uncapitalize<Exclude<Method, Streaming> & string>
  ]: Methods[Method] extends {
    requestSerialize: (request: infer Request) => Buffer;
    responseDeserialize: (bytes: Buffer) => infer Response;
  }
    ? (request: Request, options?: CallOptions) => Promise<Response>
    : never;
};

/** Calls fail over, and reject with a `SluiceError`. */
export class Client {
  /** @internal */
  readonly failover: Failover;
  /** @internal */
  readonly unfinished = new UnfinishedSends();
  readonly queues: Service<'QueueService'> = this.service('QueueService');
  readonly topics: Service<'TopicService'> = this.service('TopicService');
  readonly streams: Service<'StreamService'> = this.service('StreamService');
  readonly groups: Service<'ConsumerGroupService'> = this.service('ConsumerGroupService');

  constructor(settings: Settings = {}) {
    this.failover = new Failover(settings);
  }

  service<Name extends ServiceName>(name: Name): Service<Name> {
    const methods: ServiceDefinition = api[name].service;
    const calls = Object.entries(methods)
      .filter(([, method]) => !method.responseStream)
      .map(([verb, method]) => [
        verb[0].toLowerCase() + verb.slice(1),
        (request: object, options?: CallOptions) => call(this.failover, method, request, options),
      ]);
    return Object.fromEntries(calls);
  }

  /** A plain stub of one node, for streaming calls. Do not close it. */
  stub<Name extends ServiceName>(name: Name, node: Node = this.failover.pick()): InstanceType<Api[Name]> {
    return this.failover.stub<unknown>(api[name], () => node.connection) as InstanceType<Api[Name]>;
  }

  /** Waits for the messages that producers have buffered, and rejects if one of them fails. Then ends all calls. */
  close(): Promise<void> {
    return this.unfinished.close().finally(() => this.failover.close());
  }
}
