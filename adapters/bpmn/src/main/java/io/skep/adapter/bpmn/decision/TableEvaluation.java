package io.skep.adapter.bpmn.decision;

import io.skep.adapter.bpmn.feel.EmbeddedFeel;
import io.skep.adapter.bpmn.feel.EmbeddedFeel.EvaluationException;
import java.util.ArrayList;
import java.util.List;
import org.camunda.bpm.model.dmn.HitPolicy;
import org.camunda.dmn.Audit.DecisionTableEvaluationResult;
import org.camunda.dmn.Audit.EvaluatedInput;
import org.camunda.dmn.Audit.EvaluatedOutput;
import org.camunda.dmn.Audit.EvaluatedRule;
import org.camunda.dmn.DmnEngine.EvalContext;
import org.camunda.dmn.DmnEngine.Failure;
import org.camunda.feel.syntaxtree.ParsedExpression;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValBoolean;
import org.camunda.feel.syntaxtree.ValNull$;
import scala.util.Either;
import scala.util.Left;
import scala.util.Right;

/// One evaluation of a decision table, in a version whose rules have `STANDARD_DECISIONS`. It takes
/// the place of the library's evaluator, and writes the same audit log.
final class TableEvaluation {
  private final Table table;
  private final Cells cells;
  private final HitPolicies policies;
  private final List<EvaluatedInput> inputs = new ArrayList<>();
  private final List<EvaluatedRule> matched = new ArrayList<>();

  private TableEvaluation(Table table, Cells cells) {
    this.table = table;
    this.cells = cells;
    policies = new HitPolicies(table.outputs(), cells);
  }

  static Either<Failure, Val> evaluate(Table table, EmbeddedFeel feel, EvalContext context) {
    var evaluation = new TableEvaluation(table, new Cells(feel, context.variables()));
    Either<Failure, Val> result = evaluation.resultOrFailure();
    context.audit(
        table.source(),
        result,
        value ->
            new DecisionTableEvaluationResult(
                Syntax.toScala(evaluation.inputs), Syntax.toScala(evaluation.matched), value));
    return result;
  }

  private Either<Failure, Val> resultOrFailure() {
    if (table.problem() != null) return new Left<>(new Failure(table.problem()));
    try {
      return result();
    } catch (EvaluationException e) {
      return new Left<>(new Failure(e.getMessage()));
    }
  }

  private Either<Failure, Val> result() throws EvaluationException {
    var columns = new ArrayList<Cells>();
    for (Table.Input input : table.inputs()) {
      Val value = cells.evaluate(input.expression());
      inputs.add(new EvaluatedInput(input.source(), value));
      columns.add(cells.withInput(value));
    }

    var rules = new ArrayList<Table.Rule>();
    for (Table.Rule rule : table.rules()) if (matches(rule, columns)) rules.add(rule);
    if (rules.isEmpty()) return new Right<>(defaults());

    HitPolicy policy = table.source().hitPolicy();
    var rows = new ArrayList<List<Val>>();
    for (Table.Rule rule : policy == HitPolicy.FIRST ? rules.subList(0, 1) : rules)
      rows.add(outputsOf(rule));
    return policies.apply(policy, table.source().aggregation(), rows);
  }

  private boolean matches(Table.Rule rule, List<Cells> columns) throws EvaluationException {
    for (int i = 0; i < columns.size(); i++) {
      boolean isBoolean =
          table.inputs().get(i).isBoolean() || inputs.get(i).value() instanceof ValBoolean;
      if (!rule.inputs().get(i).matches(columns.get(i), isBoolean)) return false;
    }
    return true;
  }

  private List<Val> outputsOf(Table.Rule rule) throws EvaluationException {
    var row = new ArrayList<Val>();
    var outputs = new ArrayList<EvaluatedOutput>();
    for (int i = 0; i < rule.outputs().size(); i++) {
      row.add(cells.evaluate(rule.outputs().get(i)));
      outputs.add(new EvaluatedOutput(table.outputs().get(i).source(), row.getLast()));
    }
    matched.add(new EvaluatedRule(rule.source(), Syntax.toScala(outputs)));
    return row;
  }

  /// DMN does not put the defaults into a list, even if the hit policy collects.
  private Val defaults() throws EvaluationException {
    var row = new ArrayList<Val>();
    boolean hasDefault = false;
    for (Table.Output output : table.outputs()) {
      ParsedExpression entry = output.defaultEntry();
      hasDefault |= entry != null;
      row.add(entry == null ? ValNull$.MODULE$ : cells.evaluate(entry));
    }
    return hasDefault ? policies.valueOf(row) : ValNull$.MODULE$;
  }
}
