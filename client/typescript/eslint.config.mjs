import js from '@eslint/js';
import ts from 'typescript-eslint';

const globals = { AbortController: 'readonly', Buffer: 'readonly' };

export default [
  { ignores: ['dist', 'src/generated'] },
  { languageOptions: { globals } },
  js.configs.recommended,
  ...ts.configs.strict,
];
