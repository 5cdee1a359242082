package io.skep.analysis.explain;

import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.port.in.query.InstanceExplanations.Evaluated;
import io.skep.port.in.query.InstanceExplanations.Fact;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Words the cause of an incident that expressions have raised. The sentence begins with the
/// variables, and the facts add only what it leaves out.
///
/// @param element `null` if its model is gone
/// @param findings of the expressions that the element has computed
record ExpressionCauses(@Nullable Element element, List<Finding> findings) {
  /// Further variables are listed as a fact.
  private static final int MAX_IN_SENTENCE = 3;

  /// The parts of a cause.
  ///
  /// @param flowIds the flows whose conditions are at fault
  /// @param coversMessage whether the incident's message adds nothing
  record Diagnosis(String text, List<Fact> facts, List<String> flowIds, boolean coversMessage) {}

  /// For a gateway at which no condition is true.
  ///
  /// @param gateway what to call it
  Diagnosis ofConditions(String gateway) {
    List<Finding> conditions = findings.stream().filter(each -> !flowsOf(each).isEmpty()).toList();
    List<String> statements =
        Stream.<Function<Finding, List<String>>>of(Finding::faults, Finding::masks, Finding::values)
            .flatMap(kind -> conditions.stream().flatMap(each -> kind.apply(each).stream()))
            .distinct()
            .toList();
    var facts = new ArrayList<Fact>();
    for (Finding each : conditions.reversed()) {
      facts.add(new Fact(each.slot().label(), each.evaluated().text()));
      if (each.faults().isEmpty()) addWarnings(each, facts);
    }
    String text =
        sentence(
            statements,
            "no condition of %s is true, and it has no default flow".formatted(gateway),
            facts);
    List<String> flowIds =
        conditions.stream().flatMap(each -> flowsOf(each).stream()).distinct().toList();
    return new Diagnosis(text, facts, flowIds, true);
  }

  /// For an expression that has failed, or whose result the element cannot use.
  ///
  /// @return `null` if it is not known which expression that is
  @Nullable Diagnosis ofFailure() {
    for (Finding each : findings) if (each.hasFailed()) return of(each);
    List<Finding> masked = findings.stream().filter(Finding::isMasked).toList();
    if (!masked.isEmpty()) return ofMasked(masked);
    if (findings.size() != 1 || findings.getFirst().values().isEmpty()) return null;
    // The result has the right type, and only the engine's message says what is wrong with it.
    Finding only = findings.getFirst();
    var facts = new ArrayList<>(List.of(new Fact("Expression", only.evaluated().text())));
    String text = sentence(only.values(), "Skep cannot use the " + subjectOf(only), facts);
    return new Diagnosis(text, facts, List.of(), false);
  }

  /// The visible values may all be correct, so the sentence names only the masked variables.
  private Diagnosis ofMasked(List<Finding> masked) {
    var facts = new ArrayList<Fact>();
    addExpressions(facts);
    addFaultyInputs(facts);
    List<String> masks = masked.stream().flatMap(each -> each.masks().stream()).distinct().toList();
    boolean isKnown = findings.size() == 1;
    String text =
        sentence(
            masks.isEmpty() ? List.of("A variable is masked") : masks,
            isKnown
                ? "Skep cannot show why the %s has failed".formatted(subjectOf(masked.getFirst()))
                : "Skep cannot show which expression has failed",
            facts);
    return new Diagnosis(text, facts, isKnown ? flowsOf(masked.getFirst()) : List.of(), false);
  }

  private Diagnosis of(Finding failed) {
    Evaluated evaluated = failed.evaluated();
    List<String> faults = failed.faults();
    var facts = new ArrayList<>(List.of(new Fact("Expression", evaluated.text())));
    // A result of the wrong type and the warnings only follow from a faulty variable.
    if (evaluated.problem() != null && (faults.isEmpty() || evaluated.result() == null))
      facts.add(new Fact("Problem", evaluated.problem()));
    if (faults.isEmpty()) addWarnings(failed, facts);
    else addValues(failed.values(), facts);
    String text =
        sentence(
            faults.isEmpty() ? failed.values() : faults,
            "Skep cannot evaluate the " + subjectOf(failed),
            facts);
    return new Diagnosis(text, facts, flowsOf(failed), true);
  }

  /// The faulty variables of input mappings, which give a job null instead of failing.
  void addFaultyInputs(List<Fact> facts) {
    for (Finding each : findings)
      if (each.slot().phase() == Slot.Phase.INPUT && !each.faults().isEmpty())
        facts.add(new Fact(each.slot().label(), Finding.joined(each.faults())));
  }

  /// The expressions besides mappings with their variables, for an incident with no known culprit.
  void addExpressions(List<Fact> facts) {
    for (Finding each : findings) {
      if (each.slot().mapping() != null) continue;
      String variables =
          Finding.joined(
              Stream.of(each.faults(), each.masks(), each.values()).flatMap(List::stream).toList());
      String text = each.evaluated().text() + (variables.isEmpty() ? "" : ", where " + variables);
      boolean hasResult = facts.stream().anyMatch(fact -> fact.name().equals(each.slot().label()));
      facts.add(new Fact(hasResult ? "Computed from" : each.slot().label(), text));
    }
  }

  private static String sentence(List<String> statements, String consequence, List<Fact> facts) {
    if (statements.isEmpty())
      return Character.toUpperCase(consequence.charAt(0)) + consequence.substring(1) + ".";
    int count = Math.min(statements.size(), MAX_IN_SENTENCE);
    addValues(statements.subList(count, statements.size()), facts);
    return "%s, so %s.".formatted(Finding.joined(statements.subList(0, count)), consequence);
  }

  private static void addValues(List<String> statements, List<Fact> facts) {
    if (!statements.isEmpty())
      facts.add(new Fact("Other values", Reads.abbreviated(Finding.joined(statements))));
  }

  private static void addWarnings(Finding finding, List<Fact> facts) {
    for (String note : finding.evaluated().notes()) facts.add(new Fact("Note", note));
  }

  private static String subjectOf(Finding finding) {
    String label = finding.slot().label();
    return Character.toLowerCase(label.charAt(0)) + label.substring(1);
  }

  private List<String> flowsOf(Finding finding) {
    if (element == null) return List.of();
    return element.node().outgoing().stream()
        .filter(flow -> finding.slot().expression().equals(flow.condition()))
        .map(Flow::id)
        .toList();
  }
}
