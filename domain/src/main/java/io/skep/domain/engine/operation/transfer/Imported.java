package io.skep.domain.engine.operation.transfer;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.variable.VariableScope;
import io.skep.domain.engine.process.variable.Variables;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An element instance that is being imported, with its JSON input and the bookkeeping that the
/// import classes share.
final class Imported {
  final Given given;
  final Place place;
  final Stage stage;
  final Lookups lookups;

  /// Its children, or the instance that it has called.
  final List<Imported> inner = new ArrayList<>(0);

  /// The steps that are pending at it.
  final List<StepKind> steps = new ArrayList<>(0);

  /// The number of its incidents whose resolution retries its step.
  int incidents;

  /// The key of its incident with `stopsSteps`, 0 if there is none.
  long stoppedBy;

  /// Whether the input lists a child that has already left this scope.
  boolean hasLeftChild;

  final Turn turn;

  /// See [Installation#isExact].
  final boolean isExact;

  final ContainerTransfer container;

  Imported(Given given, Place place, Stage stage, Lookups lookups, Installation in) {
    this.given = given;
    this.place = place;
    this.stage = stage;
    this.lookups = lookups;
    turn = in.turn;
    isExact = in.isExact;
    container = ContainerTransfer.of(place.element());
  }

  long key() {
    return place.key();
  }

  Element element() {
    return place.element();
  }

  ProcessModel model() {
    return place.definition().model();
  }

  /// Returns the current element instance from the state.
  ElementInstance self() {
    return turn.state().elements().get(place.key());
  }

  boolean isProcess() {
    return place.scopeKey() == 0;
  }

  int count(StepKind kind) {
    int count = 0;
    for (StepKind step : steps) if (step == kind) count++;
    return count;
  }

  boolean has(StepKind kind) {
    return steps.contains(kind);
  }

  /// Returns the result of a model expression. If the evaluation failed, its incident becomes an
  /// import error.
  ///
  /// @param place of the omitted value
  <T> @Nullable T evaluated(Given place, @Nullable T value) {
    if (value == null)
      place.fault(
          "Expected a value here or from the model, but: %s",
          turn.state().incidents().get(turn.lastKey()).created().message());
    return value;
  }

  /// Sets a variable that the element lacks.
  void addVariable(String name, byte[] value) {
    VariableScope there = turn.state().variables().get(key());
    if (there != null && there.indexOf(name) >= 0) return;
    var variable = JsonObject.of(List.of(name), List.of(value));
    Variables.setLocal(key(), place.processInstanceKey(), variable, turn);
    given.get("variables").workedOut("the variable '%s'".formatted(name));
  }
}
