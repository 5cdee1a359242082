import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { Linter } from 'eslint';
import literalText from '../../build/literal-text.js';
import { de } from '../../src/i18n/de.ts';
import { preferredLanguage, setLanguage } from '../../src/i18n/strings.ts';
import { relative } from '../../src/ui/format.ts';

test('should choose the first language of the browser that has a catalogue', () => {
  const lists = [['de-CH', 'en'], ['fr-FR', 'de'], ['en-US', 'de'], ['ja']];
  assert.deepEqual(lists.map(preferredLanguage), ['de', 'de', 'en', 'en']);
});

test('should write relative times in the language of the page', () => {
  const now = Date.parse('2026-03-01T12:00:00Z');
  const both = () => [relative('2026-03-01T15:10:00Z', now), relative('2026-02-27T12:00:00Z', now)];
  setLanguage('de');
  assert.deepEqual(both(), ['in 3 Stunden', 'vor 2 Tagen']);
  setLanguage('en');
  assert.deepEqual(both(), ['in 3 hours', '2 days ago']);
});

test('should not call anything “freigeben”, which means to approve', () => {
  const source = readFileSync(new URL('../../src/i18n/de.ts', import.meta.url), 'utf8');
  assert.doesNotMatch(source, /frei(zu|ge)?geben/i);
});

test('should translate only messages that form-js has, with their placeholders', () => {
  const library = readFileSync(new URL('../../node_modules/@bpmn-io/form-js-viewer/dist/index.es.js', import.meta.url));
  const placeholders = (text) => text.match(/{\w+}/g)?.sort();
  for (const [english, german] of Object.entries(de.formJs)) {
    assert.ok(library.includes(english), english);
    assert.deepEqual(placeholders(german), placeholders(english), english);
  }
});

test('should reject literal text in translated files', () => {
  const config = {
    languageOptions: { parserOptions: { ecmaFeatures: { jsx: true } } },
    plugins: { skep: { rules: { text: literalText } } },
    rules: { 'skep/text': 'error' },
  };
  const rules = (code) => new Linter().verify(code, config).map(({ ruleId }) => ruleId);
  for (const code of ['<p>or</p>', '<a title="more" />', '<p>{a ? `${b} left` : c}</p>', 'notify("Task saved")'])
    assert.deepEqual(rules(code), ['skep/text'], code);
  assert.deepEqual(rules('<p class="hint" title={t.a}>{state === "CREATED" && t.b} · {get("tasks")}</p>'), []);
});
