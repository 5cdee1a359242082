package io.skep.converter.report;

import io.skep.converter.juel.Feel;
import io.skep.converter.juel.Juel;
import io.skep.converter.juel.Translator;
import io.skep.converter.juel.Translator.Translation;
import io.skep.converter.juel.UntranslatableException;
import io.skep.converter.xml.Element;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/// Translates expressions, and reports where that fails or is in doubt.
public final class Translations {
  private final Report report;

  public Translations(Report report) {
    this.report = report;
  }

  /// What cannot be translated becomes an expression that raises an incident.
  ///
  /// @param source as the model has it
  /// @param syntax parses it
  public Translation translate(
      Element at, String source, Supplier<Juel> syntax, Map<String, Feel> replacements) {
    Translation translation;
    try {
      translation = Translator.translate(syntax.get(), replacements);
    } catch (UntranslatableException e) {
      return failing(at, source, String.valueOf(e.getMessage()));
    }
    for (String doubt : translation.doubts()) {
      report.review(
          at,
          "%s became %s, but %s."
              .formatted(Report.quote(source), Report.quote(translation.feel().text()), doubt),
          "Check it against the values that occur.");
    }
    if (!translation.variables().isEmpty()) {
      report.noteOnce(
          at,
          "Names in expressions are assumed to be variables of the types that they are used as. FEEL has no beans, does not convert the string \"5\" to a number, and reads an unknown name as null.",
          "Use a worker to store the values from beans in variables.");
    }
    return translation;
  }

  /// An expression that raises an incident, so that no instance takes a wrong way.
  ///
  /// @param reason a clause
  public Translation failing(Element at, String source, String reason) {
    report.handwork(
        at,
        "%s has no FEEL equivalent: %s. An instance that reaches it raises an incident."
            .formatted(source.isBlank() ? "The element" : Report.quote(source), reason),
        "Replace the assert() with a FEEL expression, or store the value in a variable from an earlier worker.");
    return new Translation(
        Feel.failing("Not converted: " + (source.isBlank() ? reason : source.strip())),
        List.of(),
        Set.of());
  }
}
