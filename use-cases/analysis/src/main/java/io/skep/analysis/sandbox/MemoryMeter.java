package io.skep.analysis.sandbox;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.Outcome;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.process.element.ElementEvent.ElementActivating;
import io.skep.domain.engine.process.incident.IncidentEvent.IncidentCreated;
import io.skep.domain.engine.process.variable.VariableEvent.Assignment;
import io.skep.domain.engine.process.variable.VariableEvent.ItemUpdated;
import io.skep.domain.expression.DecisionOutcome;
import io.skep.domain.expression.EvaluatedDecision;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.ExpressionObserver;
import io.skep.domain.problem.FrozenTexts;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Estimates the heap that a sandbox and its listener keep, and takes it from a room.
///
/// The result of every expression counts, because it can stay as a job type, a correlation key or a
/// collection without becoming a variable.
final class MemoryMeter implements ExpressionObserver {
  private static final int EVENT_BYTES = 200;

  /// The rows of an element instance, and what a listener keeps of it.
  private static final int ELEMENT_BYTES = 600;

  /// A listener copies the variables of a process, to show or compare them.
  private static final int PROCESS_VARIABLE_COPIES = 3;

  /// An input, rule or output of an evaluated decision, without its value.
  private static final int DECISION_PART_BYTES = 64;

  private final Sandbox.Room room;
  private ExpressionObserver next = new ExpressionObserver() {};

  /// The engine catches what is thrown during a turn, so it is thrown again afterward.
  private @Nullable RuntimeException failure;

  MemoryMeter(Sandbox.Room room) {
    this.room = room;
  }

  void passOnTo(ExpressionObserver observer) {
    next = observer;
  }

  void count(Outcome outcome) {
    if (outcome.answer() instanceof Rejection rejection) checkCause(rejection.message());
    long bytes = 0;
    for (Event event : outcome.events()) {
      if (event instanceof IncidentCreated incident) checkCause(incident.message());
      bytes += EVENT_BYTES + extraBytesOf(event);
    }
    take(bytes);
  }

  private static long extraBytesOf(Event event) {
    return switch (event) {
      case ElementActivating _ -> ELEMENT_BYTES;
      case IncidentCreated incident -> 2L * incident.message().length();
      // It shares the rest of its list, and its item was the result of an expression.
      case ItemUpdated _ -> 0;
      case Assignment set ->
          (set.scopeKey() == set.processInstanceKey() ? PROCESS_VARIABLE_COPIES : 1L)
              * (set.document().length(set.member()) + set.name().length());
      default -> 0;
    };
  }

  @Override
  public void onResult(Expression expression, long scopeKey, Evaluation result) {
    next.onResult(expression, scopeKey, result);
    switch (result) {
      case Evaluation.Value value -> take(value.json().length);
      case Evaluation.Failure failed -> {
        checkCause(failed.message());
        take(failed.message().length());
      }
    }
  }

  @Override
  public void onResult(DecisionOutcome result) {
    next.onResult(result);
    if (result instanceof DecisionOutcome.Failed failed) checkCause(failed.message());
    long bytes = 0;
    for (EvaluatedDecision decision : result.evaluated()) {
      bytes += DECISION_PART_BYTES + (long) decision.output().length;
      for (var input : decision.inputs())
        bytes += DECISION_PART_BYTES + (long) input.value().length;
      for (var rule : decision.matchedRules())
        for (var output : rule.outputs())
          bytes += DECISION_PART_BYTES + (long) output.value().length;
    }
    take(bytes);
  }

  private void checkCause(String message) {
    if (failure == null && FrozenTexts.isAboutHeapLimit(message)) failure = room.tooLarge();
  }

  private void take(long bytes) {
    if (failure != null) throw failure;
    try {
      room.take(bytes);
    } catch (RuntimeException e) {
      failure = e;
      throw e;
    }
  }

  @Override
  public void onVariable(String name, byte @Nullable [] value) {
    next.onVariable(name, value);
  }

  @Override
  public void onWarnings(String expression, List<String> warnings) {
    next.onWarnings(expression, warnings);
  }

  @Override
  public long random(long drawn) {
    return next.random(drawn);
  }

  @Override
  public long calledProcess(String processId, long definitionKey) {
    return next.calledProcess(processId, definitionKey);
  }

  @Override
  public long calledDecision(String decisionId, long decisionKey) {
    return next.calledDecision(decisionId, decisionKey);
  }

  @Override
  public long shownKey(long processInstanceKey) {
    return next.shownKey(processInstanceKey);
  }
}
