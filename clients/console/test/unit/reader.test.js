// When pages read again, on a clock and with a server that the tests control.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { about } from '../../src/api/changes.ts';
import { get } from '../../src/api/client.ts';
import { followChanges, refreshAll, startReader, trouble } from '../../src/app/reader.ts';

const settle = () => new Promise(setImmediate);

async function setUp(context, { isTelling = true, isLate = false, read = async () => 'data', ...options } = {}) {
  let nowMs = 0;
  let stream;
  context.mock.timers.enable({ apis: ['setTimeout'] });
  context.mock.method(performance, 'now', () => nowMs);
  context.mock.method(globalThis, 'fetch', async () =>
    isTelling
      ? { ok: true, body: new ReadableStream({ start: (own) => (stream = own) }) }
      : { status: 404, json: async () => ({}) },
  );
  globalThis.window = globalThis;
  globalThis.document = Object.assign(new EventTarget(), { hidden: false });
  const stopListening = followChanges();
  if (!isLate) await settle();
  const page = {
    reads: 0,
    shown: [],
    async pass(ms) {
      for (const end = nowMs + ms; nowMs < end; await settle()) {
        nowMs += 100;
        context.mock.timers.tick(100);
      }
    },
    tell(entity) {
      stream.enqueue(new TextEncoder().encode(`event: change\ndata: ${JSON.stringify({ entities: [entity] })}\n\n`));
      return settle();
    },
    cut() {
      stream.close();
      return settle();
    },
    hide(hidden) {
      document.hidden = hidden;
      document.dispatchEvent(new Event('visibilitychange'));
      return settle();
    },
  };
  const source = { concerns: about('jobs'), ...options, read: (signal) => read(++page.reads, signal) };
  const reader = startReader(
    () => source,
    (outcome) => page.shown.push(outcome),
  );
  context.after(() => [reader.stop(), stopListening()]);
  await settle();
  return page;
}

test('should ask for nothing while nothing of its concern happens', async (context) => {
  const page = await setUp(context);

  await page.tell('user-tasks');
  await page.pass(29_000);

  assert.equal(page.reads, 1);
  await page.tell('jobs');
  await page.pass(100);
  assert.equal(page.reads, 2);
});

test('should read once more if it has read before the server began to tell', async (context) => {
  const page = await setUp(context, { isLate: true, read: settle });
  await settle();

  await page.pass(20_000);

  assert.equal(page.reads, 2);
});

test('should read twice a second at most, however much happens', async (context) => {
  const page = await setUp(context);

  for (let at = 0; at < 20; at++) {
    await page.tell('jobs');
    await page.pass(100);
  }

  assert.equal(page.reads, 5);
});

test('should ask again and again if the server does not tell', async (context) => {
  const page = await setUp(context, { isTelling: false });

  await page.pass(9000);

  assert.equal(page.reads, 4);
  assert.equal(fetch.mock.callCount(), 1);
});

test('should ask by itself while the connection for changes is lost', async (context) => {
  const page = await setUp(context);

  await page.cut();
  await page.pass(4000);

  assert.equal(page.reads, 3);
});

test('should ask for nothing while nobody looks', async (context) => {
  const page = await setUp(context, { poll: true });

  await page.hide(true);
  await page.pass(60_000);

  assert.equal(page.reads, 1);
  await page.hide(false);
  assert.equal(page.reads, 2);
});

test('should tell of a failure until a read works, and wait longer after each', async (context) => {
  const page = await setUp(context, { read: async (at) => (at < 3 ? Promise.reject(new Error('away')) : 'data') });

  await page.pass(14_900);

  assert.equal(trouble.get().message, 'away');
  assert.equal(page.reads, 2);
  await page.pass(100);
  assert.equal(trouble.get(), null);
});

test('should drop an answer that a later read has overtaken', async (context) => {
  let answerFirst;
  const page = await setUp(context, {
    read: async (at) => (at === 1 ? new Promise((resolve) => (answerFirst = resolve)) : 'new'),
  });

  await refreshAll();
  answerFirst('old');
  await settle();

  assert.deepEqual(page.shown, [{ data: 'new' }]);
});

test('should ask once for what the server does not have', async (context) => {
  const asked = context.mock.method(globalThis, 'fetch', async () => Response.json({}, { status: 501 }));

  await assert.rejects(get('novelties/1001'), { status: 501 });
  await assert.rejects(get('novelties/1002'), { status: 501 });

  assert.equal(asked.mock.callCount(), 1);
});
