package io.skep.domain.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.engine.kernel.store.RowWeights;
import io.skep.domain.engine.kernel.store.Weight;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.limits.InstanceWeights;
import io.skep.domain.engine.process.queue.ProcessLoad;
import io.skep.domain.engine.process.queue.ProcessName;
import io.skep.domain.engine.process.variable.ValueUse;
import io.skep.domain.engine.process.variable.VariableScope;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// The running weights of trees and processes must equal a count of all rows and values.
final class WeightInvariants {
  private final State state;
  private final Map<Long, Long> ofTrees = new HashMap<>();
  private final Map<ProcessName, Long> ofProcesses = new HashMap<>();
  private final Set<Long> values = new HashSet<>();

  private WeightInvariants(State state) {
    this.state = state;
  }

  static void check(State state) {
    var expected = new WeightInvariants(state);
    long[] keys = state.elements().sortedKeys();
    for (long key : keys) expected.count(state.elements().get(key));

    InstanceWeights weights = state.elements().weights();
    for (long key : keys) {
      ElementInstance at = state.elements().get(key);
      if (at.scopeKey() != 0) continue;
      long rootKey = expected.rootOf(at).key();
      assertEquals(rootKey, weights.rootKeyOf(at.owner()), "root of a tree");
      assertEquals(expected.ofTrees.get(rootKey), weights.ofTree(at.owner()), "weight of a tree");
    }
    for (ProcessLoad load : state.loads().all())
      assertEquals(
          expected.ofProcesses.getOrDefault(load.name(), 0L),
          load.weightBytes(),
          "weight of a process");
  }

  private void count(ElementInstance at) {
    VariableScope variables = state.variables().get(at.key());
    long bytes = RowWeights.of(at) + RowWeights.of(variables);
    for (int i = 0; i < at.partCount(); i++)
      bytes += RowWeights.of(state.elements().parts(at.partKind(i)).get(at.partKey(i)));
    add(at, bytes);
    for (int i = 0; variables != null && i < variables.size(); i++) {
      ValueUse use = ValueUse.of(variables, i);
      if (use != null && values.add(use.valueKey()) && !isOfSignal(use))
        add(rootOf(at), Weight.ELEMENT + Weight.of(variables.length(i)));
    }
  }

  private boolean isOfSignal(ValueUse use) {
    var stored = new StateReader(state.aggregates().bytesOf(use.valueKey()));
    stored.readByte();
    return stored.readLong() == 0;
  }

  private void add(ElementInstance at, long bytes) {
    ofTrees.merge(rootOf(at).key(), bytes, Long::sum);
    var name = new ProcessName(at.definition().tenantId(), at.definition().bpmnProcessId());
    ofProcesses.merge(name, bytes, Long::sum);
  }

  private ElementInstance rootOf(ElementInstance at) {
    ElementInstance process = state.elements().get(at.processInstanceKey());
    while (process.callerKey() != 0)
      process =
          state.elements().get(state.elements().get(process.callerKey()).processInstanceKey());
    return process;
  }
}
