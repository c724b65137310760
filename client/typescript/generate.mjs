// Copies the contracts into the package, which loads them at run time, and generates their types.
import { execFileSync } from 'node:child_process';
import { cpSync, readdirSync, rmSync, writeFileSync } from 'node:fs';

const api = 'sluice/api/v1';
for (const folder of ['dist', 'src/generated']) rmSync(folder, { recursive: true, force: true });
cpSync('../../proto/src/main/proto', 'dist/proto', { recursive: true });
const imports = readdirSync(`dist/proto/${api}`).map((file) => `import "${api}/${file}";`);
writeFileSync('dist/proto/all.proto', ['syntax = "proto3";', ...imports].join('\n'));

execFileSync('node', [
  'node_modules/@grpc/proto-loader/build/bin/proto-loader-gen-types.js',
  ...'all.proto --longs=Number --enums=String --defaults --includeComments --grpcLib=@grpc/grpc-js'.split(' '),
  ...'--inputTemplate=%sInit --outputTemplate=%s --outDir=src/generated --includeDirs=dist/proto'.split(' '),
]);
const types = readdirSync(`src/generated/${api}`).map((file) => `export type * from './${api}/${file.slice(0, -3)}';`);
writeFileSync('src/generated/api.ts', types.join('\n'));
