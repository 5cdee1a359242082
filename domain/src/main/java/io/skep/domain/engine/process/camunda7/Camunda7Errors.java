package io.skep.domain.engine.process.camunda7;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.camunda7.Camunda7Rules.Settings;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.event.Catcher;
import io.skep.domain.engine.process.element.lifecycle.Extraction;
import io.skep.domain.expression.Expression;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import org.jspecify.annotations.Nullable;

/// Sets the variables of a thrown error or escalation in processes that follow [Camunda7Rules].
public final class Camunda7Errors {
  private Camunda7Errors() {}

  /// The message of an error end event: empty if it has none, `null` if there is an incident.
  public static @Nullable String messageOf(ElementInstance event, Turn turn) {
    if (!Camunda7Rules.applyTo(event, turn)) return "";
    Expression message = Camunda7Rules.settings(event, event.element()).message();
    return message == null ? "" : Extraction.text(event, message, turn);
  }

  /// Sets the thrown variables where they were thrown, applies the `out` mappings of each call
  /// activity on the way, and sets the code and message variables. Each process on the way follows
  /// its own rules.
  ///
  /// @param message empty for none
  /// @return the variables that are left for the catch event
  public static JsonObject deliver(
      Catcher catcher, String code, String message, JsonObject variables, Turn turn) {
    ElementInstance thrower = catcher.thrower();
    ElementInstance holder = catcher.holder();
    boolean isSetByThrower = Camunda7Rules.applyTo(thrower, turn);
    if (isSetByThrower) Camunda7Variables.set(thrower, variables, turn);
    for (long key = thrower.processInstanceKey(); key != holder.processInstanceKey(); )
      key = passOut(turn.state().elements().get(key), turn).processInstanceKey();
    // Camunda 7 also does it when an event sub-process of the called process itself catches it.
    if (holder.callerKey() != 0) passOut(holder, turn);
    if (!Camunda7Rules.applyTo(holder, turn)) return variables;
    if (!isSetByThrower) Camunda7Variables.set(holder, variables, turn);
    Settings event = Camunda7Rules.settings(holder, catcher.element());
    setText(holder, event.codeVariable(), code, turn);
    setText(holder, event.messageVariable(), message, turn);
    return Turn.nothing();
  }

  /// Applies the `out` mappings for a called instance, and returns its call activity.
  private static ElementInstance passOut(ElementInstance called, Turn turn) {
    ElementInstance call = turn.state().elements().get(called.callerKey());
    if (!Camunda7Rules.applyTo(call, turn)) return call;
    JsonObject out = Camunda7Mappings.out(call, called, /* isInterrupted */ true, turn);
    if (out != null) Camunda7Variables.set(call, out, turn);
    return call;
  }

  private static void setText(ElementInstance scope, String name, String text, Turn turn) {
    if (name.isEmpty()) return;
    byte[] value = text.isEmpty() ? Json.nullValue() : Json.quote(text);
    Camunda7Variables.set(scope, new JsonObject.Builder().append(name, value).build(), turn);
  }
}
