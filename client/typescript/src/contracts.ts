import { loadPackageDefinition } from '@grpc/grpc-js';
import { fromJSON } from '@grpc/proto-loader';
import type { ProtoGrpcType } from './generated/all';
import { description } from './generated/description';

export type Api = ProtoGrpcType['sluice']['api']['v1'];

interface Field {
  type: string;
  rule?: 'repeated';
  keyType?: string;
}

const definitions = fromJSON(description, { longs: Number, enums: String, defaults: true });
export const api = (loadPackageDefinition(definitions) as unknown as ProtoGrpcType).sluice.api.v1;

const types: Record<string, { fields?: Record<string, Field> } | undefined> =
  description.nested.sluice.nested.api.nested.v1.nested;

/** Refuses values that the encoder would turn into something else, such as an object into `[object Object]`. */
export function requireValid(type: string, value: unknown, name = type): void {
  if (type === 'string') {
    if (!isText(value)) throw new TypeError(`${name} must be a string, not ${kindOf(value)}; use JSON.stringify`);
    if (typeof value === 'string' && /\p{Surrogate}/u.test(value)) {
      throw new TypeError(`${name} has half of a surrogate pair, which UTF-8 cannot carry`);
    }
  } else if (type === 'bytes') {
    if (typeof value !== 'string' && !(value instanceof Uint8Array) && !Array.isArray(value)) {
      throw new TypeError(`${name} must be a Buffer or a Uint8Array, not ${kindOf(value)}`);
    }
  } else if (types[type]?.fields) {
    if (typeof value !== 'object' || !value) throw new TypeError(`${name} must be an object, not ${kindOf(value)}`);
    for (const [key, part] of Object.entries(value)) {
      const field = types[type].fields[key];
      if (!field || part === undefined || part === null) continue;
      for (const one of field.rule || field.keyType ? Object.values(part) : [part]) requireValid(field.type, one, key);
    }
  }
}

/** Numbers, Buffers and objects with a `toString` of their own, such as URLs, have a meaningful text. */
function isText(value: unknown): boolean {
  if (typeof value !== 'object') return typeof value !== 'function' && typeof value !== 'symbol';
  if (Array.isArray(value) || ArrayBuffer.isView(value)) return Buffer.isBuffer(value);
  return typeof value?.toString === 'function' && !value.toString().startsWith('[object ');
}

const kindOf = (value: unknown) =>
  value === null ? 'null' : Array.isArray(value) ? 'an array' : `of type ${typeof value}`;
