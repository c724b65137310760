import { SluiceError, warn } from './errors';

/** With more, all keys count as failed. */
const FAILED_KEYS_MAX = 100_000;

/** The keys that take no further message, because it would overtake a failed one. */
export class FailedKeys {
  private readonly causes = new Map<string, string>();
  private causeOfAll?: string;

  add(key: string, cause: Error): void {
    if (this.causes.size >= FAILED_KEYS_MAX) this.causeOfAll ??= cause.message;
    else if (key && !this.causes.has(key)) this.causes.set(key, cause.message);
  }

  refusal(key: string): SluiceError | undefined {
    const cause = this.causes.get(key) ?? this.causeOfAll;
    if (cause === undefined) return undefined;
    return new SluiceError(
      'EarlierMessageFailed',
      `${key} takes no message until it is resumed; it failed with ${cause}`,
    );
  }

  resume(key?: string): void {
    if (key !== undefined) {
      this.causes.delete(key);
    } else {
      this.causes.clear();
      this.causeOfAll = undefined;
    }
  }
}

interface Flush {
  /** The number of the last message that it waits for. */
  last: number;
  left: number;
  failure?: Error;
  end(failure?: Error): void;
}

/**
 * Decides when flushes end and which of them fail. A flush fails if a message fails that it waits for. It cannot know
 * who has added a message that failed earlier, so such failures are reported once for each message, until a report is
 * followed by a new message.
 */
export class Flushes {
  private waiting: Flush[] = [];
  private added = 0;
  private unfinished = 0;
  private failure?: Error;
  private reportsLeft = 0;
  private reported = false;

  /** Returns the number of a new message. */
  add(): number {
    if (this.reported) [this.reportsLeft, this.reported] = [0, false];
    this.unfinished++;
    return ++this.added;
  }

  begin(): Promise<void> {
    return new Promise((resolve, reject) => {
      const end = (failure?: Error) => (failure ? reject(failure) : resolve());
      this.waiting.push({
        last: this.added,
        left: this.unfinished,
        failure: this.reportsLeft ? this.failure : undefined,
        end,
      });
      this.endFinished();
    });
  }

  finish(number: number, failure?: Error): void {
    this.unfinished--;
    if (failure) {
      if (this.reported || !this.reportsLeft) {
        [this.failure, this.reported] = [failure, false];
        warn('a producer cannot send a message', failure); // the program may never flush
      }
      this.reportsLeft++;
    }
    for (const flush of this.waiting) {
      if (number > flush.last) continue;
      flush.left--;
      flush.failure ??= failure;
    }
  }

  endFinished(): void {
    for (const flush of this.waiting.filter(({ left }) => !left)) {
      if (flush.failure && this.reportsLeft) [this.reportsLeft, this.reported] = [this.reportsLeft - 1, true];
      flush.end(flush.failure);
    }
    this.waiting = this.waiting.filter(({ left }) => left);
  }
}
