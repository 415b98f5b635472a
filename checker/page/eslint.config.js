import js from '@eslint/js';
import globals from 'globals';

export default [
  { ignores: ['target/'] },
  js.configs.recommended,
  { files: ['src/main/web/*.js'], languageOptions: { globals: globals.browser } },
  { files: ['src/test/web/*.js'], languageOptions: { globals: { ...globals.browser, ...globals.node } } },
  {
    files: ['src/main/web/worker.js'],
    languageOptions: { sourceType: 'script', globals: { ...globals.worker, ternKernel: 'readonly' } },
  },
];
