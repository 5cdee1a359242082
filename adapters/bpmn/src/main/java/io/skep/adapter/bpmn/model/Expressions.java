package io.skep.adapter.bpmn.model;

import io.camunda.zeebe.model.bpmn.instance.zeebe.ZeebeTaskDefinition;
import io.skep.adapter.bpmn.feel.Feel;
import io.skep.adapter.bpmn.feel.syntax.FeelSyntaxException;
import io.skep.adapter.bpmn.feel.syntax.JavaSyntaxHints;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.StaticText;
import java.util.function.Function;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;

/// Makes expressions of texts in a model. Text that begins with `=` is FEEL, other text stands for
/// itself.
final class Expressions {
  /// Takes the place of an expression that could not be read, so that further problems are found.
  static final Expression MISSING = StaticText.string("");

  private final Problems problems;

  Expressions(Problems problems) {
    this.problems = problems;
  }

  /// FEEL, or a text that is a number if it looks like one.
  Expression numberOr(String text, ModelElementInstance element) {
    return read(text, element, StaticText::of);
  }

  /// FEEL, or a whole number of 32 bits.
  Expression wholeNumberOr(String text, ModelElementInstance element) {
    return read(
        text,
        element,
        given -> {
          if (given.matches("-?\\d{1,10}") && Long.parseLong(given) == (int) Long.parseLong(given))
            return StaticText.of(given);
          problems.add(
              element,
              "Expected a whole number from -2147483648 to 2147483647, or an expression that begins with '=', but found '%s'"
                  .formatted(given));
          return MISSING;
        });
  }

  /// How often a job is tried; it need not be said.
  Expression retries(String text, ModelElementInstance element) {
    boolean isOpen = text == null || text.isBlank();
    return numberOr(isOpen ? ZeebeTaskDefinition.DEFAULT_RETRIES : text, element);
  }

  /// FEEL, or a text.
  Expression textOr(String text, ModelElementInstance element) {
    return read(text, element, StaticText::string);
  }

  /// FEEL, or a text. Where it is missing and must not, the checks of the library say so.
  Expression textIfAny(String text, ModelElementInstance element) {
    return text == null || text.isEmpty() ? MISSING : textOr(text, element);
  }

  /// FEEL only.
  Expression feel(String text, ModelElementInstance element) {
    return read(
        text,
        element,
        given -> {
          problems.add(
              element,
              "Expected expression but found static value '%s'. An expression must start with '=' (e.g. '=%s')."
                  .formatted(given, JavaSyntaxHints.asFeel(given)));
          return MISSING;
        });
  }

  private Expression read(
      String text, ModelElementInstance element, Function<String, Expression> otherwise) {
    if (text == null || text.isBlank() || text.startsWith("=") && text.substring(1).isBlank()) {
      problems.add(element, "Expected expression but not found.");
      return MISSING;
    }
    if (!text.startsWith("=")) return otherwise.apply(text);
    try {
      return Feel.parse(text.substring(1));
    } catch (FeelSyntaxException e) {
      problems.add(element, e.getMessage());
      return MISSING;
    }
  }
}
