/** Counts the messages in all producers of a client, so that closing the client drops none of them. */
export class UnfinishedSends {
  private count = 0;
  private closing?: Promise<void>;
  /** The first since the closing began. Earlier ones are for the producers to report. */
  private failure?: Error;
  private end = () => {};

  add(): void {
    if (this.closing) throw new Error('the client is closed');
    this.count++;
  }

  finish(failure?: Error): void {
    if (this.closing) this.failure ??= failure;
    if (!--this.count) this.end();
  }

  /** Refuses further messages, waits for the others, and rejects if one of them fails. Each has a deadline. */
  close(): Promise<void> {
    return (this.closing ??= new Promise((resolve, reject) => {
      this.end = () => (this.failure ? reject(this.failure) : resolve());
      if (!this.count) this.end();
    }));
  }
}
