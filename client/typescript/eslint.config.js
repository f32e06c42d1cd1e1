// `make test-clients` runs ESLint from the top of the checkout, so the paths here begin there.
import js from '@eslint/js'
import { defineConfig } from 'eslint/config'
import typescript from 'typescript-eslint'

export default defineConfig(
  { ignores: ['**/dist', '**/build', '**/*.gen.ts'] },
  js.configs.recommended,
  typescript.configs.strict,
  // The scripts run in the same Node.js as ESLint, and so have its globals.
  { files: ['**/*.{js,mjs}'], languageOptions: { globals: Object.fromEntries(Object.getOwnPropertyNames(globalThis).map((name) => [name, 'readonly'])) } },
  {
    // The rules that need types are left out for the tests, where they would have to read all vendors' types.
    files: ['client/typescript/src/**'],
    extends: [typescript.configs.strictTypeChecked],
    languageOptions: { parserOptions: { projectService: true } },
    rules: {
      '@typescript-eslint/no-confusing-void-expression': ['error', { ignoreArrowShorthand: true }],
      '@typescript-eslint/restrict-template-expressions': ['error', { allowNumber: true }],
      // It forbids `as string`, and no-non-null-assertion forbids the alternative.
      '@typescript-eslint/non-nullable-type-assertion-style': 'off',
    },
  },
  {
    files: ['client/typescript/src/**'],
    ignores: ['**/testing.ts'],
    rules: {
      'no-restricted-imports': ['error', { patterns: [{ regex: '^[^.]', message: 'The client has no dependencies, and runs without Node.js.' }] }],
      'no-restricted-globals': ['error', 'Buffer', 'global', 'process', 'require', 'setImmediate'],
    },
  },
)
