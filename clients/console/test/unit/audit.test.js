import assert from 'node:assert/strict';
import { test } from 'node:test';
import { action, details } from '../../src/audit/wording.ts';

const shown = (entry) => [action(entry), details(entry)];
const other = (entityType, entityKey, entityDescription) => ({
  operationType: 'UNKNOWN',
  category: 'ADMIN',
  entityType,
  entityKey,
  entityDescription,
});

test('should name an action without an operation type by its label', () => {
  assert.deepEqual(shown(other('USER', 'ada', 'sign-in')), ['Sign in', '']);
  assert.deepEqual(shown(other('AUTHORIZATION', '7', 'backup')), ['Backup', '7']);
  assert.deepEqual(shown(other('AUTHORIZATION', '', 'cluster change: PUT /v2/clock')), [
    'Cluster change',
    'PUT /v2/clock',
  ]);
});

test('should not take a refused request for a label', () => {
  assert.deepEqual(shown(other('AUTHORIZATION', '', 'GET /v2/cluster')), ['Other request', 'GET /v2/cluster']);
});

test('should name a change of the default version, with its process', () => {
  const entry = (entityDescription) =>
    shown({ operationType: 'UPDATE', entityType: 'RESOURCE', entityDescription, entityKey: 'order' });

  assert.deepEqual(entry('promotion: version 2'), ['Promote process', 'order · promotion: version 2']);
  assert.equal(entry('rollout: version 2 to 5 %, no guard')[0], 'Roll out process');
  assert.equal(entry('rollback by the guard: 3 of 20 instances')[0], 'Roll back process');
});

test('should name what has happened to a release, a staging policy or a deployment', () => {
  const entry = (entityKey, entityDescription) =>
    shown({ operationType: 'UPDATE', entityType: 'RESOURCE', entityDescription, entityKey });
  const ended = "The deployment has ended the rollout of version 2 of process 'order'.";

  assert.deepEqual(entry('17', 'rollout of the release to 5 %, no guard'), ['Roll out release', 'to 5 %, no guard']);
  assert.deepEqual(entry('17', 'promotion of the release'), ['Promote release', '']);
  assert.equal(entry('', 'rollback by the guard: 3 of 20 instances')[0], 'Roll back release');
  assert.deepEqual(entry('order', 'staging policy added'), ['Add staging policy', 'order']);
  assert.deepEqual(entry('order', ended), ['End rollout by deployment', `order · ${ended}`]);
});

test('should name the pause of jobs and start timers as the buttons do', () => {
  const entry = (operationType, entityType, entityDescription) =>
    shown({ operationType, entityType, entityDescription, entityKey: 'order', category: 'DEPLOYED_RESOURCES' });

  assert.deepEqual(entry('SUSPEND', 'RESOURCE', 'jobs of the process'), ['Pause jobs', 'order']);
  assert.deepEqual(entry('RESUME', 'RESOURCE', 'start timers'), ['Resume start timers', 'order']);
  assert.deepEqual(entry('SUSPEND', 'JOB', 'job type'), ['Pause job type', 'order']);
  assert.deepEqual(entry('SUSPEND', 'PROCESS_INSTANCE', null), ['Suspend instance', '']);
});
