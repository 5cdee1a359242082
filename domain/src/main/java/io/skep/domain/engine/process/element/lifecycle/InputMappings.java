package io.skep.domain.engine.process.element.lifecycle;

import static java.util.Objects.requireNonNull;

import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.ElementState;
import io.skep.domain.engine.process.element.limits.InstanceSizeLimit;
import io.skep.domain.engine.process.element.model.Container;
import io.skep.domain.engine.process.element.multiinstance.MultiInstance;
import io.skep.domain.engine.process.element.multiinstance.MultiInstances;
import io.skep.domain.engine.process.element.task.CallActivity;
import io.skep.domain.engine.process.job.secret.SecretPlace;
import io.skep.domain.engine.process.job.secret.Secrets;
import io.skep.domain.engine.process.variable.VariableSizeLimit;
import io.skep.domain.engine.process.variable.Variables;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.MappingStep;
import io.skep.domain.expression.ValueType;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Applies the input mappings of an element: when it starts, and again if a retry asks for that.
public final class InputMappings {
  private InputMappings() {}

  /// Whether an element instance has input mappings.
  public static boolean applyTo(ElementInstance self) {
    return self.element().node().inputs() != null && self.occurredWith() == null;
  }

  /// Sets the inputs of an element that starts.
  ///
  /// @return `false` if there is an incident
  static boolean apply(ElementInstance self, Turn turn) {
    Expression mappings = requireNonNull(self.element().node().inputs());
    JsonObject inputs =
        Elements.variablesOf(turn.evaluator().evaluateInputs(mappings, self), mappings, self, turn);
    if (inputs != null) set(self, inputs, turn);
    return inputs != null;
  }

  /// Replaces the variables that the mappings have set. The mappings do not see their own earlier
  /// results, so `=amount` to `amount` reads the outer variable, as it did at the start.
  ///
  /// @return `false` if the turn's command is rejected; nothing has changed then
  public static boolean repeat(ElementInstance self, Turn turn) {
    String obstacle = obstacleOf(self, turn);
    if (obstacle != null) return refuse(self, obstacle, turn);
    Expression mappings = requireNonNull(self.element().node().inputs());
    List<String> hidden = hiddenOnRepeat(mappings, loopOf(self, turn));
    if (hidden == null)
      return refuse(self, "they have replaced its multi-instance item or loop counter", turn);
    Evaluation evaluation = turn.evaluator().evaluateInputsAgain(mappings, self, hidden);
    // The failure may quote values that the sender is not allowed to read.
    if (!(evaluation instanceof Evaluation.Value value) || value.type() != ValueType.OBJECT)
      return refuse(
          self, "they fail with the current variables. Its explanation shows the cause", turn);
    JsonObject inputs = value.object();
    turn.made(inputs.textLength());
    for (int i = 0; i < inputs.size(); i++) {
      if (inputs.length(i) <= VariableSizeLimit.MAX_VALUE_BYTES) continue;
      return refuse(
          self,
          "variable '%s' would have more than %d bytes"
              .formatted(inputs.name(i), VariableSizeLimit.MAX_VALUE_BYTES),
          turn);
    }
    if (InstanceSizeLimit.refuses(self.key(), inputs, /* local */ true, turn)) return false;
    set(self, inputs, turn);
    return true;
  }

  /// The variables that [#repeat] would replace; `null` if the element instance has no mappings
  /// that can be repeated.
  public static @Nullable List<String> repeatableTargets(ElementInstance self, Turn turn) {
    if (!applyTo(self) || obstacleOf(self, turn) != null) return null;
    return hiddenOnRepeat(requireNonNull(self.element().node().inputs()), loopOf(self, turn));
  }

  /// What the mappings give with the current variables, without setting anything; `null` if there
  /// are none, or they have replaced their own sources in a loop.
  public static @Nullable Evaluation preview(ElementInstance self, Turn turn) {
    if (!applyTo(self)) return null;
    Expression mappings = requireNonNull(self.element().node().inputs());
    List<String> hidden = hiddenOnRepeat(mappings, loopOf(self, turn));
    return hidden == null ? null : turn.evaluator().evaluateWithoutEffect(mappings, self, hidden);
  }

  private static @Nullable MultiInstance loopOf(ElementInstance self, Turn turn) {
    return MultiInstances.isIteration(self)
        ? (MultiInstance) turn.state().elements().get(self.scopeKey()).element()
        : null;
  }

  private static void set(ElementInstance self, JsonObject inputs, Turn turn) {
    Variables.setLocal(self.key(), self.processInstanceKey(), inputs, turn);
    List<SecretPlace> places = turn.evaluator().placedSecrets();
    if (!places.isEmpty() || self.secretPlaces() != null) Secrets.place(self, places, inputs, turn);
  }

  /// Why new inputs would overwrite results or come too late; `null` if they can be set.
  private static @Nullable String obstacleOf(ElementInstance self, Turn turn) {
    if (self.state() == ElementState.ACTIVATING && !Elements.isDoomed(self, turn)) return null;
    if (!self.isActive() || Elements.isDoomed(self, turn))
      return "the element is already ending. Retry without current inputs";
    if (self.element() instanceof Container || self.element() instanceof CallActivity)
      return "its content has already started. Set the variables there, and retry without current inputs";
    return null;
  }

  /// The local variables that mappings do not see when they are evaluated again.
  ///
  /// @param loop the multi-instance of which the element is an iteration
  /// @return `null` if they replace the loop's item or counter, whose original value is not kept
  public static @Nullable List<String> hiddenOnRepeat(
      Expression mappings, @Nullable MultiInstance loop) {
    var hidden = new ArrayList<String>();
    for (MappingStep each : mappings.mappings()) {
      String name = each.target().getFirst();
      boolean isOfLoop =
          loop != null && (name.equals(loop.item()) || name.equals(MultiInstances.LOOP_COUNTER));
      if (!isOfLoop) hidden.add(name);
      else if (!each.source().text().strip().equals(String.join(".", each.target()))) return null;
    }
    return hidden;
  }

  private static boolean refuse(ElementInstance self, String reason, Turn turn) {
    turn.reject(
        Reason.INVALID_STATE,
        "Expected to evaluate the input mappings of element '%s' again, but %s"
            .formatted(self.element().id(), reason));
    return false;
  }
}
