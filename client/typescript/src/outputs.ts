import { api as services, requireValid } from './contracts';
import type * as api from './generated/api';
import { currentHeader } from './tracing';

/** For a message, and for a request. */
export const BYTES_MAX = 1 << 20;
const OUTPUTS_MAX = 10;

const COMMON = ['messageBody', 'messageAttributes', 'messageGroupId', 'messageDeduplicationId', 'traceHeader'] as const;
const FIELDS = {
  queueUrl: [...COMMON, 'delaySeconds', 'priority', 'timeToLiveSeconds'],
  topicArn: [...COMMON, 'subject'],
} as const;

export type QueueOutput = Pick<api.OutputInit, (typeof FIELDS.queueUrl)[number]>;
export type TopicOutput = Pick<api.OutputInit, (typeof FIELDS.topicArn)[number]>;

/** What a handler sends in the step that deletes its message. Constant after `end`. */
export class Outputs {
  readonly all: api.OutputInit[] = [];
  encodedBytes = 0;
  private bytes = 0;
  private ended = false;

  /** Takes a copy, because a handler may change its objects afterwards. */
  add(kind: keyof typeof FIELDS, target: string, fields: QueueOutput | TopicOutput): void {
    if (this.ended) throw new Error('the handler has ended, so this output would not be sent');
    if (this.all.length === OUTPUTS_MAX) throw new RangeError(`a message has at most ${OUTPUTS_MAX} outputs`);
    requireValid('string', target, kind);
    requireValid('Output', fields, 'an output');
    const known: readonly string[] = FIELDS[kind];
    const unknown = Object.keys(fields).find((name) => !known.includes(name));
    if (unknown) throw new TypeError(`this output has no field ${unknown}, only ${known.join(', ')}`);
    const { requestSerialize, requestDeserialize } = services.QueueService.service.DeleteAndSend;
    const traceHeader = fields.traceHeader || currentHeader();
    const encoded = requestSerialize({ outputs: [{ ...fields, [kind]: target, traceHeader }] });
    const [output] = requestDeserialize(encoded).outputs as api.Output[];
    const bytes = this.bytes + countedBytes(output);
    if (bytes > BYTES_MAX) throw new RangeError(`the outputs of a message have at most 1 MiB, not ${bytes} bytes`);
    this.all.push(output);
    this.bytes = bytes;
    this.encodedBytes += encoded.length;
  }

  end(): void {
    this.ended = true;
  }
}

/** Body and attributes, as a node counts them. */
function countedBytes({ messageBody, messageAttributes }: api.Output): number {
  let bytes = Buffer.byteLength(messageBody);
  for (const [name, { dataType, stringValue, binaryValue }] of Object.entries(messageAttributes)) {
    bytes += Buffer.byteLength(name + dataType + (stringValue ?? '')) + (binaryValue?.length ?? 0);
  }
  return bytes;
}
