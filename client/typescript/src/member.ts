import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Client } from './client';
import { isTemporary, warn } from './errors';
import { pauseMs } from './failover';
import type * as api from './generated/api';
import { type Batch, GroupSession } from './group-session';
import { Patience } from './stream';

export interface ConsumeOptions extends api.GroupJoinInit {
  streamName: string;
  groupName: string;
  /** Ends the iteration once the current batch is checkpointed. */
  signal?: AbortSignal;
  /** Hears of each checkpoint that is stored. */
  onCheckpoint?: (checkpoint: api.ShardCheckpoint) => void;
}

/**
 * Iterates over the batches of the shards that a consumer group gives this member. A batch is checkpointed when the
 * loop asks for the next, so one that throws or breaks comes again. A blocked event loop sends no heartbeats; raise
 * `timeoutSeconds` for that.
 */
export async function* consume(client: Client, options: ConsumeOptions): AsyncGenerator<Batch, void> {
  const { signal, onCheckpoint, ...fields } = options;
  const join = { ...fields, memberName: fields.memberName || `node-${randomUUID()}` };
  const patience = new Patience();
  for (let failures = 0; !signal?.aborted; failures++) {
    const session = new GroupSession(client.failover, join, patience, onCheckpoint);
    try {
      yield* session.batches(signal);
    } catch (error) {
      if (!isTemporary(error)) throw error;
      warn(`joining ${join.groupName} again`, error);
      if (session.heard) failures = 0;
      await sleep(pauseMs(failures));
    }
  }
}
