import js from '@eslint/js';
import globals from 'globals';

// Users' text is never markup: whatever would parse it is refused here.
const markup = ['innerHTML', 'outerHTML', 'insertAdjacentHTML', 'setHTMLUnsafe', 'createContextualFragment', 'srcdoc'].map((name) => ({
  selector: `:matches(Identifier[name="${name}"], Literal[value="${name}"])`,
  message: `${name} makes markup of text: build elements with h() and s() of dom.js.`,
}));

export default [
  { ignores: ['target/'] },
  js.configs.recommended,
  {
    files: ['src/**/*.js'],
    languageOptions: { globals: globals.browser },
    rules: {
      'no-restricted-syntax': ['error', ...markup, { selector: 'CallExpression[callee.object.name="document"][callee.property.name=/^write/]', message: 'document.write makes markup of text.' }],
      'no-eval': 'error', 'no-implied-eval': 'error', 'no-new-func': 'error', 'no-script-url': 'error', eqeqeq: 'error', 'prefer-const': 'error',
      'max-lines': ['error', 320],
    },
  },
  { files: ['test/**/*.js', 'eslint.config.js'], languageOptions: { globals: { ...globals.node, document: 'readonly', window: 'readonly', Event: 'readonly', XMLSerializer: 'readonly' } } },
];
