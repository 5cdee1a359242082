package io.skep.domain.engine.process.camunda7;

import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.expression.Expression;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The settings of a process that follows Camunda 7's rules for variables.
///
/// @param elements by element ID; elements without settings are left out
public record Camunda7Rules(Map<String, Settings> elements) {
  /// The process property that switches the rules on.
  public static final String PROPERTY = "skep.variableRules";

  /// The only value of [#PROPERTY].
  public static final String VALUE = "camunda7";

  /// Marks a variable in a command's document, or the target of a mapping, as local to the element.
  public static final String LOCAL = "local:";

  /// The target of a mapping that passes all variables.
  public static final String ALL = "*";

  /// Sets one variable, or all.
  ///
  /// @param target a variable name or [#ALL], with or without [#LOCAL]
  /// @param source `null` for [#ALL]
  public record Mapping(String target, @Nullable Expression source) {}

  /// The settings of one element.
  ///
  /// @param outputs its output mappings; empty if one of them sets a member of a variable
  /// @param in what a call activity passes to the called instance
  /// @param out what a call activity takes from the called instance, in which it is evaluated
  /// @param codeVariable gets the code of a caught error or escalation; empty for none
  /// @param messageVariable gets the message of a caught error; empty for none
  /// @param message of the error that an end event throws; `null` for none
  public record Settings(
      List<Mapping> outputs,
      List<Mapping> in,
      List<Mapping> out,
      String codeVariable,
      String messageVariable,
      @Nullable Expression message) {
    public static final Settings NONE = new Settings(List.of(), List.of(), List.of(), "", "", null);
  }

  /// A multi-instance body has the settings of its activity.
  public Settings of(Element element) {
    return elements.getOrDefault(element.id(), Settings.NONE);
  }

  /// Whether an element instance follows the rules.
  public static boolean applyTo(ElementInstance self, Turn turn) {
    return self.definition().model().camunda7() != null
        && !turn.replays(Replayed.NO_CAMUNDA7_VARIABLES);
  }

  /// The settings of an element in the process of an instance that follows the rules.
  static Settings settings(ElementInstance within, Element element) {
    return Objects.requireNonNull(within.definition().model().camunda7()).of(element);
  }
}
