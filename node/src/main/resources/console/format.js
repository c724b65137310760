// Numbers, times and bytes as text. JSON has 64-bit numbers as strings.

/** @typedef {string | number} Numeric */

/** @param {Numeric} value */
export const count = (value) =>
  Number(value).toLocaleString('en', { maximumFractionDigits: Number(value) < 10 ? 1 : 0 });

/**
 * @param {Numeric} value
 * @param {string} noun
 */
export const some = (value, noun) => `${count(value)} ${noun}${Number(value) === 1 ? '' : 's'}`;

/** @param {Numeric[]} values */
export const sum = (values) => values.map(Number).reduce((total, value) => total + value, 0);

/**
 * @param {Numeric} value
 * @param {Record<string, number>} units the smallest first
 */
function scaled(value, units) {
  const all = Object.entries(units);
  const [unit, size] = all.findLast(([, size]) => Number(value) >= size) ?? all[0];
  return `${count(Number(value) / size)} ${unit}`;
}

/** @param {Numeric} millis */
export const duration = (millis) =>
  Number(millis) > 0 ? scaled(millis, { ms: 1, s: 1e3, min: 6e4, h: 36e5, d: 864e5 }) : '–';

/**
 * In the units of the command line, so that a quota of 200G reads as 200.
 * @param {Numeric} value
 */
export const bytes = (value) => scaled(value, { B: 1, KiB: 2 ** 10, MiB: 2 ** 20, GiB: 2 ** 30, TiB: 2 ** 40 });

/**
 * The end of an ARN or a URL.
 * @param {string} identifier
 */
export const nameOf = (identifier) => identifier.replace(/.*[:/]/, '');

/** @param {string} id */
export const shardName = (id) => id.replace(/^shardId-0*(?=\d)/, 'shard ');

/** @param {string} text */
export const toBase64 = (text) =>
  btoa(Array.from(new TextEncoder().encode(text), (byte) => String.fromCharCode(byte)).join(''));

/**
 * The text of UTF-8, and anything else in hexadecimal.
 * @param {string} base64
 */
export function fromBase64(base64) {
  const data = Uint8Array.from(atob(base64), (character) => character.charCodeAt(0));
  const text = new TextDecoder().decode(data);
  return /\ufffd|(?!\s)\p{Cc}/u.test(text)
    ? `(binary) ${Array.from(data, (byte) => byte.toString(16).padStart(2, '0')).join(' ')}`
    : text;
}

/**
 * Indents JSON, unless parsing would change it, as it does with long numbers.
 * @param {string} text
 */
export function indented(text) {
  try {
    const value = text.length < 20_000 ? JSON.parse(text) : undefined;
    return JSON.stringify(value) === text.replace(/("(?:\\.|[^"\\])*")|\s+/g, '$1')
      ? JSON.stringify(value, null, 2)
      : text;
  } catch {
    return text;
  }
}

/**
 * Message attributes from lines such as `kind=order` and `total:Number=12`.
 * @param {string} lines
 */
export function parseAttributes(lines) {
  return Object.fromEntries(
    lines
      .split(/\r?\n/)
      .filter((line) => line.trim())
      .map((line) => {
        const [, name, dataType = 'String', stringValue] = /^([^:=]+)(?::([^=]+))?=(.*)$/.exec(line) ?? [];
        if (!name) throw new Error(`Write each attribute as name=value: ${line}`);
        return [name.trim(), { dataType, stringValue }];
      }),
  );
}

/**
 * Names a subscription within its topic. A URL must not hold the whole ARN, which lets anybody unsubscribe.
 * @param {string} arn
 */
export const shortId = (arn) => nameOf(arn).slice(0, 13);
