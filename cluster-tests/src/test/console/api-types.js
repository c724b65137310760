// Prints the types of the API's JSON, so that tsc checks every call of the console against the contracts.
import { readdirSync } from 'node:fs';
import protobuf from 'protobufjs';

const CONTRACTS = '../../../../proto/src/main/proto/';
const root = new protobuf.Root();
root.resolvePath = (_origin, file) => CONTRACTS + file;
root.loadSync(readdirSync(`${CONTRACTS}sluice/api/v1`).map((file) => `sluice/api/v1/${file}`)).resolveAll();
const all = root.lookup('sluice.api.v1').nestedArray;

function member({ name, type, resolvedType, repeated, map }) {
  const isMessage = resolvedType instanceof protobuf.Type;
  const single = isMessage
    ? resolvedType.name
    : type === 'bool'
      ? 'boolean'
      : /32|float|double/.test(type)
        ? 'number'
        : 'string';
  return map
    ? `${name}: Record<string, ${single}>`
    : repeated
      ? `${name}: ${single}[]`
      : `${name}${isMessage ? '?' : ''}: ${single}`;
}

const message = (type) => `interface ${type.name} { ${type.fieldsArray.map(member).join('; ')} }`;
const method = (one) =>
  `'${one.parent.name.replace('Service', '')}/${one.name}': [${one.requestType}, ${one.responseType}]`;

console.log(`declare namespace Api {
type Given<T> = { [K in keyof T]?: Given<T[K]> };
${all
  .flatMap((one) => [one, ...(one.nestedArray ?? [])])
  .filter((one) => one.fieldsArray)
  .map(message)
  .join('\n')}
interface Methods { ${all
  .flatMap((one) => one.methodsArray ?? [])
  .map(method)
  .join('\n')} }
}`);
