// The workers of `skep init` and of the guides complete an instance.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import {
  background,
  blocks,
  guide,
  HOME,
  inline,
  read,
  resultOf,
  run,
  search,
  serve,
  startInstance,
  VARIANTS,
  WORK,
} from './support.mjs';

const page = guide('workers');

async function expectPayment(t, instance, command, folder) {
  const worker = background(command, folder);
  t.after(worker.stop);
  assert.equal((await resultOf(instance, worker)).paid, true);
  return worker;
}

const keyIn = (output) => /Started (\d+)/.exec(output)[1];

for (const language of ['java', 'node'])
  test(`should run the ${language} project of skep init as its README says`, async (t) => {
    const folder = join(WORK, `init-${language}`);
    const [tests, dev, work, start] = blocks(read(folder, 'README.md'), 'sh');
    assert.match(await run(tests, folder), /4 passed, 0 failed/);
    await serve(t, dev, folder);

    const worker = await expectPayment(t, keyIn(await run(start, folder)), work, folder);

    assert.match(worker.output(), /Paying 40 EUR to Ada/);
  });

test('should run the workers of the guide', async (t) => {
  const [create, curl, lease] = blocks(page, 'sh');
  const broker = await serve(t, 'skep broker');

  await t.test('with a lease', async () => {
    const instance = keyIn(await run(create, HOME));
    await run(lease);
    await resultOf(instance, broker);
    assert.equal((await search('jobs', { processInstanceKey: instance, isLeased: true })).length, 1);
  });

  const examples = join(HOME, 'examples/workers');
  const variant = { skip: !VARIANTS && 'VARIANTS is not 1' };
  for (const [name, command, folder, options = {}] of [
    ['Java', inline(page, 'mvn compile'), join(WORK, 'java')],
    ['Spring Boot', 'mvn spring-boot:run', join(WORK, 'spring')],
    ['Node', inline(page, 'node worker'), join(WORK, 'node')],
    ['Python', inline(page, 'python3 '), examples],
    ['Go', inline(page, 'go run'), examples, variant],
    ['.NET', inline(page, 'dotnet run'), examples, variant],
    ['curl', curl, WORK],
  ])
    await t.test(name, options, async (t) => {
      await expectPayment(t, await startInstance('expense', { employee: 'Ada', amount: 40 }), command, folder);
    });
});

test('should pass the Spring Boot test with Camunda Process Test', async (t) => {
  await serve(t, /^ {4}(skep broker .*)/m.exec(guide('testing'))[1]);

  assert.match(await run('mvn -B test', join(WORK, 'spring')), /Tests run: 1, Failures: 0, Errors: 0, Skipped: 0/);
});
