import js from '@eslint/js';
import parser from '@typescript-eslint/parser';
import globals from 'globals';
import literalText from './build/literal-text.js';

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

// Pages are built from the shared components, which bring the styles, the spacing and the keyboard support.
const SHARED = { table: 'Table', button: 'Button', dialog: 'Dialog', h1: 'PageHead' };
const raw = Object.entries(SHARED).map(([tag, component]) => ({
  selector: `JSXOpeningElement[name.name="${tag}"]`,
  message: `Use ${component} from ui/ instead of <${tag}>.`,
}));

const headless = {
  selector: 'Program:not(:has(JSXIdentifier[name="PageHead"]))',
  message: 'Start the page with PageHead from ui/Page.',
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
      // The compiler checks these, and knows of types.
      'no-undef': 'off',
      'no-unused-vars': 'off',
      'no-redeclare': 'off',
    },
  },
  {
    files: ['src/**/*.tsx'],
    // form-js renders these fields with its own copy of Preact, so they cannot use our components.
    ignores: ['src/ui/**', 'src/form/{entry,masked}-fields.tsx'],
    rules: { 'no-restricted-syntax': ['error', ...markup, write, ...raw] },
  },
  {
    files: ['src/pages/*/*Page.tsx'],
    // Its PageHead is in Head.tsx.
    ignores: ['src/pages/instance/InstancePage.tsx'],
    rules: { 'no-restricted-syntax': ['error', ...markup, write, ...raw, headless] },
  },
  {
    // The task application, which is translated.
    files: [
      'src/pages/tasks/**/*.{ts,tsx}',
      'src/app/{App,Bar,ChangePassword,Closed,Navigation,NewTasks,SignIn}.tsx',
      'src/app/search/*.tsx',
      'src/search/{Choice,FilterBar,FindForm,MoreFilters,PeriodChoice,ProcessChoice,TextField}.tsx',
      'src/diagram/{DiagramFrame,ResizeHandle}.tsx',
      'src/form/{Documents,FormView,fields,entry-fields,masked-fields}.tsx',
      'src/notes/{Notes,TaskNotes}.tsx',
      'src/ui/{Dialog,Empty,SaveButton,Table}.tsx',
      'src/variables/{ValueField,VariablesEditor}.tsx',
      'src/views/*.tsx',
    ],
    plugins: { skep: { rules: { 'literal-text': literalText } } },
    rules: { 'skep/literal-text': 'error' },
  },
  { files: ['**/*.js'], languageOptions: { globals: { ...globals.node, ...globals.browser } } },
];
