package io.skep.adapter.bpmn.feel;

import io.skep.adapter.bpmn.feel.juel.JuelRules;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.camunda.feel.syntaxtree.ConstBool;
import org.camunda.feel.syntaxtree.ConstContext;
import org.camunda.feel.syntaxtree.ConstList;
import org.camunda.feel.syntaxtree.ConstNumber;
import org.camunda.feel.syntaxtree.ConstRange;
import org.camunda.feel.syntaxtree.ConstString;
import org.camunda.feel.syntaxtree.Exp;
import org.camunda.feel.syntaxtree.FunctionDefinition;
import org.camunda.feel.syntaxtree.FunctionInvocation;
import org.camunda.feel.syntaxtree.If;
import org.camunda.feel.syntaxtree.In;
import org.camunda.feel.syntaxtree.IterationContext;
import org.camunda.feel.syntaxtree.UnaryTestExpression;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Finds the first part of an expression that [io.skep.domain.engine.Feature#STANDARD_EXPRESSIONS]
/// corrects. Constant parts are evaluated, and the others are compared with the [CorrectedForms].
@NullMarked
final class ExpressionEffects {
  private static final List<FeelExpression> INPUTS =
      Stream.of("false", "1", "\"a\"", "[1, 2, 3]", "[true, true]", "[\"a\"]")
          .map(FeelExpression::parsed)
          .toList();

  private final Exp root;
  private final ConstantComparison constants;
  private final FreeNames names = new FreeNames();

  /// The parser uses the left side of `between` twice.
  private final Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>());

  private ExpressionEffects(Exp root, ConstantComparison constants) {
    this.root = root;
    this.constants = constants;
  }

  /// Completes the sentence "The expression ...", without a period; `null` if nothing is found.
  static @Nullable String of(Exp expression, ConstantComparison constants) {
    return new ExpressionEffects(expression, constants).find(expression, true);
  }

  private @Nullable String find(Object node, boolean isStored) {
    if (!visited.add(node) || isPlain(node)) return null;
    if (node instanceof Exp exp && hasValue(exp) && names.of(exp).isEmpty())
      return compare(exp, isStored);
    // JUEL has its own operators.
    if (node instanceof FunctionInvocation call && call.function().equals(JuelRules.FUNCTION))
      return null;
    boolean storesParts =
        isStored
            && (node instanceof ConstList
                || node instanceof ConstContext
                || !(node instanceof Exp));
    for (Object part : SyntaxWalk.parts(node)) {
      String found = find(part, storesParts);
      if (found != null) return found;
    }
    String form = CorrectedForms.of(node);
    return form == null && node instanceof UnaryTestExpression test ? tryInputs(test) : form;
  }

  /// Runs a test that names `?` and no variable.
  private @Nullable String tryInputs(UnaryTestExpression test) {
    if (!names.of(test).equals(Set.of(List.of(FreeNames.INPUT)))) return null;
    if (names.of(test.exp()).isEmpty()) return null;
    for (var input : INPUTS) {
      var matches =
          new If(
              new In(input.syntax().expression(), test), new ConstBool(true), new ConstBool(false));
      ConstantComparison.Results results = constants.of(matches, false);
      if (results != null)
        return "has a test that gives %s for the input %s under the rules of 0.4 and 0.5, and %s under later rules"
            .formatted(results.earlier(), input.text(), results.later());
    }
    return null;
  }

  @SuppressWarnings("ReferenceEquality") // the same node is meant
  private @Nullable String compare(Exp constant, boolean isStored) {
    ConstantComparison.Results results = constants.of(constant, isStored);
    if (results == null) return null;
    return "%s %s under the rules of 0.4 and 0.5, and %s under later rules"
        .formatted(
            constant == root ? "gives" : "has a part that gives",
            results.earlier(),
            results.later());
  }

  /// Most cells of a table, which need no evaluation.
  private static boolean isPlain(Object node) {
    return node instanceof ConstString
        || node instanceof ConstBool
        || (node instanceof ConstNumber number && number.value().precision() < 16);
  }

  private static boolean hasValue(Exp exp) {
    return !(exp instanceof ConstRange
        || exp instanceof IterationContext
        || exp instanceof FunctionDefinition);
  }
}
