package io.skep.adapter.bpmn.feel;

import org.camunda.feel.api.EvaluationFailureType;
import org.camunda.feel.impl.interpreter.EvaluationFailureCollector;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The first of the problems that did not stop an evaluation. A loop may have a million.
@NullMarked
final class Warnings extends EvaluationFailureCollector {
  private static final EvaluationFailureType ASSERTION =
      EvaluationFailureType.ASSERT_FAILURE$.MODULE$;

  private static final int MOST = 100;

  private int count;
  private @Nullable String assertion;

  @Override
  @SuppressWarnings("ReferenceEquality") // the library's types are singletons
  public void addFailure(EvaluationFailureType type, String message) {
    if (type == ASSERTION && assertion == null) assertion = message;
    else if (isFull()) return;
    count++;
    super.addFailure(type, Budget.current().shorten(message));
  }

  /// Whether further warnings are discarded, except the first failed assertion.
  boolean isFull() {
    return count >= MOST;
  }

  /// The message of the first assertion that failed, if one did.
  @Nullable String assertion() {
    return assertion;
  }
}
