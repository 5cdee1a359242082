package io.skep.adapter.bpmn.decision;

import io.skep.adapter.bpmn.feel.CountedInterpreter.Known;
import io.skep.adapter.bpmn.feel.EmbeddedFeel.EvaluationException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import org.camunda.feel.syntaxtree.ArithmeticNegation;
import org.camunda.feel.syntaxtree.AtLeastOne;
import org.camunda.feel.syntaxtree.ConstBool;
import org.camunda.feel.syntaxtree.ConstInputValue$;
import org.camunda.feel.syntaxtree.ConstList;
import org.camunda.feel.syntaxtree.ConstNull$;
import org.camunda.feel.syntaxtree.ConstNumber;
import org.camunda.feel.syntaxtree.ConstString;
import org.camunda.feel.syntaxtree.Exp;
import org.camunda.feel.syntaxtree.InputEqualTo;
import org.camunda.feel.syntaxtree.Not;
import org.camunda.feel.syntaxtree.ParsedExpression;
import org.camunda.feel.syntaxtree.Ref;
import org.camunda.feel.syntaxtree.UnaryTestExpression;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValBoolean;

/// The unary tests in a cell of an input column.
///
/// DMN compares the value of an expression without `?` with the input. The FEEL library instead
/// accepts every input if that value is `true`, and Camunda's users rely on this to write
/// conditions such as `amount > 100`. So `true` is compared only where it is meant as a value: as a
/// literal, and in a boolean column if the expression does not refer to the column's input.
final class InputEntry {
  /// An empty cell, or `-`.
  static final InputEntry ANY =
      new InputEntry(new ParsedExpression(new ConstBool(true), "-"), new BitSet(0), false);

  private final ParsedExpression syntax;

  /// The positions of the tests that a boolean column compares with its input.
  private final BitSet values;

  private final boolean hasComparedLiteral;

  private InputEntry(ParsedExpression syntax, BitSet values, boolean hasComparedLiteral) {
    this.syntax = syntax;
    this.values = values;
    this.hasComparedLiteral = hasComparedLiteral;
  }

  /// @param inputNames the variables and paths in the expression of the column
  static InputEntry of(ParsedExpression entry, Set<Exp> inputNames) {
    if (entry.expression() instanceof ConstBool any && any.value()) return ANY;
    List<Exp> tests = testsOf(entry);
    var values = new BitSet(0);
    boolean hasLiteral = false;
    for (int i = 0; i < tests.size(); i++) {
      if (!(tests.get(i) instanceof UnaryTestExpression test)) continue;
      if (test.exp() instanceof ConstBool literal && literal.value()) {
        tests.set(i, new InputEqualTo(literal));
        hasLiteral = true;
      } else if (mayBeTrue(test.exp()) && !refersToInput(test.exp(), inputNames)) {
        values.set(i);
      }
    }
    return new InputEntry(hasLiteral ? withTests(entry, tests) : entry, values, hasLiteral);
  }

  private static boolean mayBeTrue(Exp expression) {
    return switch (expression) {
      case ConstString _, ConstNumber _, ConstBool _, ConstNull$ _, ConstList _ -> false;
      case ArithmeticNegation _ -> false;
      default -> true;
    };
  }

  private static boolean refersToInput(Exp expression, Set<Exp> inputNames) {
    return Syntax.partsOf(expression).stream()
        .anyMatch(
            part ->
                part instanceof ConstInputValue$
                    || (part instanceof Ref name
                        && (name.names().head().equals(Cells.INPUT) || inputNames.contains(name))));
  }

  private static List<Exp> testsOf(ParsedExpression entry) {
    Exp tests = entry.expression() instanceof Not negation ? negation.x() : entry.expression();
    return new ArrayList<>(Syntax.testsOf(tests));
  }

  private static ParsedExpression withTests(ParsedExpression entry, List<Exp> tests) {
    Exp any = tests.size() == 1 ? tests.getFirst() : new AtLeastOne(Syntax.toScala(tests));
    return new ParsedExpression(
        entry.expression() instanceof Not ? new Not(any) : any, entry.text());
  }

  /// @param column has the input
  /// @param isBoolean whether the input is a boolean, or its column declares that type
  boolean matches(Cells column, boolean isBoolean) throws EvaluationException {
    if (isAny()) return true;
    return Cells.isTrue(column.evaluate(isBoolean && hasValues() ? compared(column) : syntax));
  }

  private ParsedExpression compared(Cells column) throws EvaluationException {
    List<Exp> tests = testsOf(syntax);
    for (int i = values.nextSetBit(0); i >= 0; i = values.nextSetBit(i + 1)) {
      Val value = column.evaluate(((UnaryTestExpression) tests.get(i)).exp(), syntax.text());
      var known = new Known(value);
      tests.set(
          i,
          value instanceof ValBoolean ? new InputEqualTo(known) : new UnaryTestExpression(known));
    }
    return withTests(syntax, tests);
  }

  ParsedExpression syntax() {
    return syntax;
  }

  boolean isAny() {
    return syntax.expression() instanceof ConstBool;
  }

  /// Whether it has expressions that a boolean column compares with its input.
  boolean hasValues() {
    return !values.isEmpty();
  }

  /// Whether it has the literal `true` in a place where the library accepts every input.
  boolean hasComparedLiteral() {
    return hasComparedLiteral;
  }
}
