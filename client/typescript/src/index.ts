export type * as api from './generated/api';
export { Producer } from './batching';
export { Client, type CallOptions, type Service } from './client';
export { SluiceError } from './errors';
export type { Batch } from './group-session';
export { consume, type ConsumeOptions } from './member';
export { Publisher, Putter, Sender } from './producers';
export type { Settings } from './settings';
export { work, type HandlerContext, type WorkOptions } from './worker';
