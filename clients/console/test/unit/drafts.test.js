import assert from 'node:assert/strict';
import { beforeEach, test } from 'node:test';
import { draftOf, moveDrafts, removeDrafts, saveDraft, tidyDrafts } from '../../src/app/drafts.ts';

const kept = new Map();
const storage = {
  get length() {
    return kept.size;
  },
  key: (at) => [...kept.keys()][at],
  getItem: (name) => kept.get(name) ?? null,
  setItem: (name, value) => kept.set(name, value),
  removeItem: (name) => kept.delete(name),
};
Object.defineProperty(globalThis, 'localStorage', { value: storage });
globalThis.location = { pathname: '/' };

beforeEach((t) => {
  t.mock.timers.enable({ apis: ['Date'], now: Date.parse('2026-03-01') });
  removeDrafts('ada');
  kept.clear();
});

test('should keep the drafts of users apart', () => {
  saveDraft('ada', 'one', 1);
  saveDraft('ada b', 'one', 2);
  saveDraft('', 'one', 3);

  removeDrafts('ada');
  moveDrafts('', 'bob');

  assert.deepEqual(
    ['ada', 'ada b', '', 'bob'].map((user) => draftOf(user, 'one')?.content),
    [undefined, 2, undefined, 3],
  );
});

test('should keep the newest fifty, and a million characters', (t) => {
  const save = (count, content) => {
    for (let at = 0; at < count; at++) {
      t.mock.timers.tick(1);
      saveDraft('ada', `task ${at}`, content);
    }
  };

  save(60, 'a');
  assert.deepEqual([kept.size, draftOf('ada', 'task 9'), draftOf('ada', 'task 10').content], [50, null, 'a']);

  save(8, 'a'.repeat(240_000));
  assert.equal(kept.size, 4);
});

test('should drop what is old or unreadable, and nothing of others', (t) => {
  saveDraft('ada', 'old', 1);
  t.mock.timers.tick(31 * 86_400_000);
  kept.set('skep-draft / ada broken', '{').set('skep-theme', 'dark');

  tidyDrafts();

  assert.deepEqual([...kept.keys()], ['skep-theme']);
});

test('should keep a draft in the tab if the browser does not, and say so', (t) => {
  saveDraft('ada', 'one', 'former');
  t.mock.method(storage, 'setItem', () => assert.fail('no room'));

  assert.equal(saveDraft('ada', 'one', 'typed'), false);

  assert.deepEqual([draftOf('ada', 'one').content, kept.size], ['typed', 0]);
});
