import js from '@eslint/js';
import globals from 'globals';

// Paths are relative to the repository's root, where lint.sh runs ESLint.
export default [
  { ignores: ['**/vendor'] },
  js.configs.recommended,
  { languageOptions: { globals: globals.browser } },
  { files: ['cluster-tests/**'], languageOptions: { globals: globals.node } },
];
