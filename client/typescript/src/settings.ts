import { readFileSync } from 'node:fs';
import { checkServerIdentity } from 'node:tls';
import { type ChannelCredentials, type ChannelOptions, credentials, type Interceptor, Metadata } from '@grpc/grpc-js';

/** How to reach a cluster. What is left out comes from the variables of the command line. */
export interface Settings {
  /** HOST:PORT of each node. */
  endpoints?: string[];
  /** ID:SECRET. */
  credentials?: string;
  /** A file with an OIDC token, which is used if there are no credentials. It is read again every second. */
  tokenFile?: string;
  /** Name or ARN of the role to assume, if the token fits several. */
  role?: string;
  /** Paths of PEM files. Without `ca`, the system's authorities are trusted. */
  tls?: { ca?: string; cert?: string; key?: string };
  /** For a call with all its attempts, and for a message of a producer; a minute by default. */
  timeoutMs?: number;
  /** Interceptors of `@grpc/grpc-js`. They see each attempt. */
  interceptors?: Interceptor[];
  /** Options of gRPC channels, which replace the client's own. */
  channelOptions?: ChannelOptions;
}

const { env } = process;

export function addressesOf(settings: Settings): string[] {
  const list = settings.endpoints?.join() ?? (env.SLUICE_ENDPOINTS || '127.0.0.1:4565,127.0.0.1:4575,127.0.0.1:4585');
  const addresses = list.split(/[,\s]+/).filter(Boolean);
  if (!addresses.length || !addresses.every((address) => /^[^/]+:\d+$/.test(address))) {
    throw new TypeError(`endpoints are written HOST:PORT,HOST:PORT, not '${list}'`);
  }
  return addresses;
}

export function headersOf(settings: Settings): () => Metadata {
  const headers = new Metadata();
  const file = env.SLUICE_CREDENTIALS_FILE;
  const given = settings.credentials || env.SLUICE_CREDENTIALS;
  const key = (given || (file ? readText(file) : undefined))?.trim();
  if (key !== undefined) {
    if (!/^[!-~]+:[!-~]+$/.test(key))
      throw new TypeError(`${given ? '' : `${file}: `}credentials are written ID:SECRET`);
    headers.set('authorization', `Bearer ${key}`);
  }
  const tokenFile = settings.tokenFile || env.SLUICE_TOKEN_FILE;
  if (key !== undefined || !tokenFile) return () => headers;
  return tokenHeaders(tokenFile, settings.role || env.SLUICE_ROLE || '');
}

function tokenHeaders(file: string, role: string): () => Metadata {
  const headers = new Metadata();
  let readAt = 0;
  const read = () => {
    readAt = performance.now();
    const token = readText(file).trim();
    if (!/^[\w-]+\.[\w-]+\.[\w-]+$/.test(token)) throw new TypeError(`${file} does not hold a JWT`);
    headers.set('authorization', `Bearer ${token}`);
  };
  headers.set('sluice-role', role);
  read();
  return () => {
    try {
      if (performance.now() - readAt >= 1_000) read();
    } catch {
      // The last token is good until it expires, and the node says when it has.
    }
    return headers;
  };
}

/** Reads the files once. The result takes the host that a certificate must name, if gRPC is told another. */
export function transportOf({ tls }: Settings): (host?: string) => ChannelCredentials {
  const trusted = tls?.ca ?? env.SLUICE_TLS_CA;
  const files = [trusted === 'system' ? '' : trusted, tls?.key ?? env.SLUICE_TLS_KEY, tls?.cert ?? env.SLUICE_TLS_CERT];
  const [ca, key, cert] = files.map((file) => (file ? readPem(file) : null));
  if (!(tls || trusted || key || cert)) return () => credentials.createInsecure();
  return (host) =>
    credentials.createSsl(ca, key, cert, {
      checkServerIdentity: (name, presented) => checkServerIdentity(host ?? name, presented),
    });
}

function readPem(file: string): Buffer {
  const text = readText(file);
  if (!text.includes('-----BEGIN ')) throw new TypeError(`${file} is not PEM`);
  return Buffer.from(text);
}

const ENCODING_BY_FIRST_BYTE: Record<string, string> = { fe: 'utf-16be', ff: 'utf-16le' };

/** Honours a byte-order mark. Callers accept only ASCII, but PEM allows any bytes around its blocks. */
function readText(file: string): string {
  const content = readFileSync(file);
  return new TextDecoder(ENCODING_BY_FIRST_BYTE[content.toString('hex', 0, 1)]).decode(content);
}
