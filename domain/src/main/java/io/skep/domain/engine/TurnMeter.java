package io.skep.domain.engine;

import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.variable.VariableEvent;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Charges the records, expression steps and variables of each step to the process whose element
/// the step has run.
@NullMarked
final class TurnMeter {
  private final State state;
  private @Nullable Place running;
  private boolean hasElement;
  private boolean isBackgroundWork;
  private long position;
  private long expressionSteps;
  private long variableBytes;
  private long variableScope;

  TurnMeter(State state) {
    this.state = state;
  }

  void begin(long position, boolean isBackgroundWork) {
    this.position = position;
    this.isBackgroundWork = isBackgroundWork;
    running = null;
    hasElement = false;
    expressionSteps = 0;
    variableBytes = 0;
  }

  void note(Event event) {
    if (event instanceof ElementEvent.ElementActivating e) run(e.place());
    else if (event instanceof ElementEvent.ElementCompleting e) run(e.place());
    else if (event instanceof ElementEvent.ElementTerminating e) run(e.place());
    else if (event instanceof VariableEvent.VariableCreated e) wrote(e);
    else if (event instanceof VariableEvent.VariableUpdated e) wrote(e);
  }

  private void wrote(VariableEvent.Assignment variable) {
    variableBytes += variable.document().length(variable.member());
    variableScope = variable.scopeKey();
  }

  private void run(Place place) {
    running = place;
    hasElement = true;
  }

  /// @param steps the expression steps of the turn so far
  /// @param evaluatedScope the scope of the last evaluation
  void endStep(long newPosition, long steps, long evaluatedScope) {
    // Such as a condition that stays false, or variables that a client sets.
    if (!hasElement && steps > expressionSteps) runScope(evaluatedScope);
    if (!hasElement && variableBytes > 0) runScope(variableScope);
    if (hasElement && running != null) {
      var version = running.definition().deployed();
      state
          .loads()
          .charge(version, newPosition - position, steps - expressionSteps, isBackgroundWork);
      if (variableBytes > 0) state.loads().wrote(version, variableBytes);
    }
    hasElement = false;
    position = newPosition;
    expressionSteps = steps;
    variableBytes = 0;
  }

  private void runScope(long key) {
    ElementInstance scope = key == 0 ? null : state.elements().get(key);
    if (scope != null) run(scope.place());
  }

  @Nullable Place running() {
    return running;
  }
}
