import assert from 'node:assert/strict';
import { test } from 'node:test';
import { instructionsOf, lacksActivation } from '../../src/pages/instance/modification.ts';
import { within } from '../../src/pages/instances/filters.ts';
import { ALL, filterOf, isSelected, NONE, toggled } from '../../src/pages/instances/selection.ts';

test('should select all instances except the deselected ones', () => {
  const selection = toggled(toggled(ALL, ['1', '2'], false), ['2'], true);

  assert.deepEqual(
    ['1', '2', '3'].map((key) => isSelected(selection, key)),
    [false, true, true],
  );
  assert.deepEqual(filterOf(selection, { state: 'ACTIVE' }), {
    state: 'ACTIVE',
    processInstanceKey: { $notIn: ['1'] },
  });
  assert.deepEqual(filterOf(toggled(NONE, ['1'], true), { state: 'ACTIVE' }), { processInstanceKey: { $in: ['1'] } });
});

test('should keep both the exceptions and the keys that the list is filtered by', () => {
  const selection = toggled(ALL, ['1'], false);

  assert.deepEqual(filterOf(selection, { processInstanceKey: { $in: ['1', '2'] } }), {
    processInstanceKey: { $in: ['1', '2'], $notIn: ['1'] },
  });
  assert.deepEqual(within(filterOf(selection, { $or: [{ processInstanceKey: '1' }, { businessId: '1' }] })).$or, [
    { processInstanceKey: { $in: ['1'], $notIn: ['1'] } },
    { businessId: '1', processInstanceKey: { $notIn: ['1'] } },
  ]);
});

test('should send the variables of a modification with one step that activates an element', () => {
  const [cancel, move, variables] = [{ from: 'a', to: null }, { from: 'b', to: 'c' }, { amount: 5 }];

  const { moveInstructions } = instructionsOf({ steps: [cancel, move, { from: 'd', to: 'e' }], variables });

  assert.deepEqual(
    moveInstructions.map((one) => one.variableInstructions),
    [[{ variables }], undefined],
  );
  assert.ok(lacksActivation({ steps: [cancel], variables }));
  assert.ok(!lacksActivation({ steps: [cancel], variables: {} }));
});
