/** About the bytes of a message's content. */
export function sizeOf(value: unknown): number {
  if (typeof value === 'string' || value instanceof Uint8Array) return Buffer.byteLength(value);
  return Object.entries(value ?? {}).reduce((sum, [name, part]) => sum + name.length + sizeOf(part), 0);
}
