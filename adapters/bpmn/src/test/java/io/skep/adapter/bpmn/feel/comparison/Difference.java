package io.skep.adapter.bpmn.feel.comparison;

import java.util.List;
import java.util.Objects;

/// An expression with two results, although Skep and KIE agree on all its operands.
///
/// @param operands their values, as from [Evaluators]
record Difference(Term term, List<Object> operands, Object skep, Object kie) {

  /// Finds the innermost cause of different results; `null` if the results are equal.
  static Difference in(Term term) {
    Object skep = Evaluators.skep(term);
    Object kie = Evaluators.kie(term);
    if (Objects.equals(skep, kie)) return null;
    for (Term operand : term.operands()) {
      Difference inner = in(operand);
      if (inner != null) return inner;
    }
    return new Difference(term, term.operands().stream().map(Evaluators::skep).toList(), skep, kie);
  }

  /// Whether the template of the expression starts with one of these texts.
  boolean is(String... forms) {
    for (String form : forms) if (term.form().startsWith(form)) return true;
    return false;
  }

  boolean isCell() {
    return term.form().contains(Evaluators.CELL);
  }

  boolean hasFailed() {
    return Evaluators.FAILED.equals(skep);
  }

  /// Whether Skep has this result, which must not be null.
  boolean has(Object expected) {
    return expected != null && expected.equals(skep);
  }

  /// `null` also if there are fewer operands.
  Object operand(int index) {
    return index < operands.size() ? operands.get(index) : null;
  }

  /// The items or code points of an operand; -1 if it is neither a list nor a string.
  int size(int index) {
    if (operand(index) instanceof String text) return text.codePointCount(0, text.length());
    return operand(index) instanceof List<?> list ? list.size() : -1;
  }

  @Override
  public String toString() {
    return "%s with the operands %s: Skep %s, KIE %s"
        .formatted(term.text(), operands, skep, kie)
        .replace("\n", "\\n")
        .replaceAll("\\p{Cs}", "?");
  }
}
