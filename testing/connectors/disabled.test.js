import assert from 'node:assert/strict';
import { test } from 'node:test';
import { startBroker } from './support/broker.js';

const OPTIONAL = /io\.skep\.adapter\.connector\.(agent|email|graphql|sendgrid|slack)\.|jakarta\.mail\./;

async function classesAtStart(settings) {
  const broker = await startBroker({ settings, env: { JAVA_OPTS: '-XX:TieredStopAtLevel=1 -Xlog:class+load -Xshare:off' } });
  await broker.stop();
  return broker.log.split('\n').filter((line) => OPTIONAL.test(line));
}

test('a disabled connector loads none of its classes', async () => {
  assert.deepEqual(await classesAtStart({}), []);
  assert.notDeepEqual(await classesAtStart({ 'skep.connectors.email.enabled': true }), []);
});
