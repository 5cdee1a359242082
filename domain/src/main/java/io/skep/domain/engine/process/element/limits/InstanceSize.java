package io.skep.domain.engine.process.element.limits;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.camunda7.Camunda7Rules;
import io.skep.domain.engine.process.element.ElementCommand.CompleteElement;
import io.skep.domain.engine.process.element.ElementCommand.EnterEvent;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.task.CallActivity;
import io.skep.domain.engine.process.variable.DistinctValues;
import io.skep.domain.engine.process.variable.ValueUse;
import io.skep.domain.engine.process.variable.VariableScope;
import io.skep.domain.json.JsonObject;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// The size of a process instance, with all that it has called.
///
/// @param elements element instances and tokens
/// @param bytes of variables
public record InstanceSize(long elements, long bytes) {
  /// With [Replayed#VALUES_STORED_IN_EACH_PLACE], the large values that called instances inherit
  /// are shared in memory but duplicated on disk. The size of each repetition is divided by this
  /// number.
  private static final int SHARE_OF_CALLED = 128;

  /// Measures an instance by visiting all its element instances.
  ///
  /// @param steps the instance's pending steps
  static InstanceSize of(long rootKey, List<Command> steps, Turn turn) {
    State state = turn.state();
    long elements = 0;
    long bytes = 0;
    var seen = new HashSet<Value>();
    var uses = new HashSet<ValueUse>();
    var left = new ArrayDeque<ElementInstance>();
    left.add(state.elements().get(rootKey));
    while (!left.isEmpty()) {
      ElementInstance at = left.removeLast();
      elements += 1 + at.tokens;
      bytes += bytesOf(at, seen, uses, state);
      if (at.calledKey() != 0) left.add(state.elements().get(at.calledKey()));
      for (long key = at.firstChild(); key != 0; key = left.getLast().nextSibling())
        left.add(state.elements().get(key));
    }
    var returned = new DistinctValues();
    for (Command step : steps) {
      if (step instanceof CompleteElement complete) bytes += bytesOf(complete, returned, turn);
      else if (step instanceof EnterEvent enter) bytes += enter.variables().textLength();
    }
    return new InstanceSize(elements, bytes);
  }

  /// @param returned the large values in the results of called instances so far, which share them
  private static long bytesOf(CompleteElement step, DistinctValues returned, Turn turn) {
    JsonObject variables = step.variables();
    long bytes = variables.textLength();
    if (bytes < JsonObject.LARGE_BYTES || turn.replays(Replayed.VALUES_STORED_IN_EACH_PLACE))
      return bytes;
    ElementInstance self = turn.state().elements().get(step.elementInstanceKey());
    if (self == null
        || !(self.element() instanceof CallActivity)
        || Camunda7Rules.applyTo(self, turn)) return bytes;
    // By content, because a replica that has loaded the step may not share what another does.
    for (int i = 0; i < variables.size(); i++)
      if (variables.length(i) >= JsonObject.LARGE_BYTES
          && returned.add(variables, i) != DistinctValues.NEW) bytes -= variables.length(i);
    return bytes;
  }

  /// @param seen the large values of called instances so far
  /// @param uses the uses of stored values so far
  private static long bytesOf(
      ElementInstance instance, Set<Value> seen, Set<ValueUse> uses, State state) {
    VariableScope variables = state.variables().get(instance.key());
    if (variables == null) return 0;
    long bytes = 0;
    for (int i = 0; i < variables.size(); i++) {
      int length = variables.length(i);
      ValueUse use = ValueUse.of(variables, i);
      if (use != null) {
        if (uses.add(use)) bytes += length;
        continue;
      }
      boolean isShared =
          length >= JsonObject.LARGE_BYTES
              && isOfCaller(instance, variables.name(i), state)
              && !seen.add(new Value(variables.name(i), length));
      bytes += isShared ? length / SHARE_OF_CALLED : length;
    }
    return bytes;
  }

  /// Identifies a value by name and length, because comparing the contents would be slow.
  private record Value(String name, int length) {}

  /// Whether the call activity that created an instance can see a variable with this name.
  private static boolean isOfCaller(ElementInstance called, String name, State state) {
    for (long key = called.callerKey(); key != 0; key = state.elements().get(key).scopeKey()) {
      VariableScope variables = state.variables().get(key);
      if (variables != null && variables.indexOf(name) >= 0) return true;
    }
    return false;
  }
}
