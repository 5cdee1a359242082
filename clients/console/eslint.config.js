import js from '@eslint/js';
import parser from '@typescript-eslint/parser';
import globals from 'globals';

// Users' text is never markup: whatever would parse it is refused here.
const markup = [
  'innerHTML',
  'outerHTML',
  'insertAdjacentHTML',
  'setHTMLUnsafe',
  'createContextualFragment',
  'srcdoc',
  'srcDoc',
  'dangerouslySetInnerHTML',
].map((name) => ({
  selector: `:matches(Identifier[name="${name}"], JSXIdentifier[name="${name}"], Literal[value="${name}"])`,
  message: `${name} makes markup of text: build elements with JSX.`,
}));
const write = {
  selector: 'CallExpression[callee.object.name="document"][callee.property.name=/^write/]',
  message: 'document.write makes markup of text.',
};

export default [
  { ignores: ['target/', 'src/api/types.d.ts'] },
  js.configs.recommended,
  {
    files: ['src/**/*.{ts,tsx}'],
    languageOptions: { parser, globals: globals.browser },
    rules: {
      'no-restricted-syntax': ['error', ...markup, write],
      'no-eval': 'error',
      'no-implied-eval': 'error',
      'no-new-func': 'error',
      'no-script-url': 'error',
      eqeqeq: 'error',
      'prefer-const': 'error',
      'max-lines': ['error', 400],
      // The compiler checks these, and knows of types.
      'no-undef': 'off',
      'no-unused-vars': 'off',
      'no-redeclare': 'off',
    },
  },
  { files: ['**/*.js'], languageOptions: { globals: { ...globals.node, ...globals.browser } } },
];
