// Turns the contracts into source: a description that a bundler can follow, and the types of all messages.
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, readdirSync, rmSync, writeFileSync } from 'node:fs';

// npm prepares a folder that it installs, but without the folder's own dependencies.
if (!existsSync('node_modules/protobufjs')) {
  execFileSync('npm', ['ci', '--ignore-scripts', '--include=dev', '--prefix=.'], { stdio: 'inherit' });
}
const { default: protobuf } = await import('protobufjs');

const api = 'sluice/api/v1';
const protos = 'src/generated/proto';
for (const folder of ['dist', 'src/generated']) rmSync(folder, { recursive: true, force: true });
cpSync('../../proto/src/main/proto', protos, { recursive: true });
const imports = readdirSync(`${protos}/${api}`).map((file) => `import "${api}/${file}";`);
writeFileSync(`${protos}/all.proto`, ['syntax = "proto3";', ...imports].join('\n'));

const root = new protobuf.Root();
root.resolvePath = (origin, file) => `${protos}/${file}`;
const description = JSON.stringify(root.loadSync('all.proto').toJSON());
writeFileSync('src/generated/description.ts', `export const description = JSON.parse(${JSON.stringify(description)});`);

execFileSync('node', [
  'node_modules/@grpc/proto-loader/build/bin/proto-loader-gen-types.js',
  ...'all.proto --longs=Number --enums=String --defaults --includeComments --grpcLib=@grpc/grpc-js'.split(' '),
  ...`--inputTemplate=%sInit --outputTemplate=%s --outDir=src/generated --includeDirs=${protos}`.split(' '),
]);
const types = readdirSync(`src/generated/${api}`).map((file) => `export type * from './${api}/${file.slice(0, -3)}';`);
writeFileSync('src/generated/api.ts', types.join('\n'));
