package io.skep.adapter.bpmn.decision;

import static io.skep.adapter.bpmn.feel.function.EngineFunctions.none;

import io.skep.adapter.bpmn.feel.Budget;
import io.skep.adapter.bpmn.feel.CountedInterpreter.Known;
import io.skep.adapter.bpmn.feel.EmbeddedFeel;
import io.skep.adapter.bpmn.feel.EmbeddedFeel.EvaluationException;
import io.skep.domain.engine.Feature;
import io.skep.domain.engine.HeapLimits;
import io.skep.domain.expression.DecisionModel.RuleDifference;
import io.skep.domain.expression.EvaluationContext;
import java.util.ArrayList;
import java.util.List;
import org.camunda.bpm.model.dmn.BuiltinAggregator;
import org.camunda.bpm.model.dmn.HitPolicy;
import org.camunda.dmn.DmnEngine.EvalContext;
import org.camunda.dmn.DmnEngine.Failure;
import org.camunda.dmn.evaluation.DecisionTableEvaluator;
import org.camunda.dmn.parser.FeelExpression;
import org.camunda.dmn.parser.ParsedDecision;
import org.camunda.dmn.parser.ParsedDecisionTable;
import org.camunda.dmn.parser.ParsedRule;
import org.camunda.feel.syntaxtree.Comparison;
import org.camunda.feel.syntaxtree.Conjunction;
import org.camunda.feel.syntaxtree.ConstBool;
import org.camunda.feel.syntaxtree.Disjunction;
import org.camunda.feel.syntaxtree.Exp;
import org.camunda.feel.syntaxtree.InputEqualTo;
import org.camunda.feel.syntaxtree.ParsedExpression;
import org.camunda.feel.syntaxtree.Ref;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValContext;
import org.camunda.feel.syntaxtree.ValDateTime;
import org.camunda.feel.syntaxtree.ValList;
import org.camunda.feel.syntaxtree.ValNull$;
import org.camunda.feel.syntaxtree.ValTime;
import org.jspecify.annotations.Nullable;
import scala.Option;
import scala.Tuple2;
import scala.collection.immutable.Map$;
import scala.collection.mutable.ListBuffer;
import scala.util.Either;
import scala.util.Right;

/// Finds the reasons why [TableEvaluation] can give another result for a table than the library. To
/// compare hit policies, it runs both on the outputs of the rules, with all variables null.
final class TableDifferences {
  /// Beyond so many pairs of rules in a table, it assumes that the rules overlap.
  private static final int MAX_PAIRS = 5_000;

  /// The library's time grows with the square of the matched rules.
  private static final int MAX_ROWS = 1_000;

  private final Table table;
  private final Cells cells;
  private final List<RuleDifference> found;

  private TableDifferences(Table table, Cells cells, List<RuleDifference> found) {
    this.table = table;
    this.cells = cells;
    this.found = found;
  }

  /// The comparisons of hit policies end when they have used the steps of one evaluation.
  static List<RuleDifference> of(List<Table> tables) {
    var feel = new EmbeddedFeel(new NoVariables());
    var cells = new Cells(feel, Map$.MODULE$.empty());
    var found = new ArrayList<RuleDifference>();
    int[] done = {0};
    for (Table table : tables) new TableDifferences(table, cells, found).findInSyntax();
    try {
      feel.run(
          () -> {
            // A run can start again.
            for (; done[0] < tables.size(); done[0]++)
              new TableDifferences(tables.get(done[0]), cells, found).findInHitPolicy();
            return found;
          });
    } catch (EmbeddedFeel.LimitException _) {
      // Those found so far are still right.
    }
    return found.stream().distinct().toList();
  }

  private void add(String text) {
    found.add(
        new RuleDifference(
            table.ownerId(),
            Feature.STANDARD_DECISIONS,
            "In '%s', %s.".formatted(table.ownerId(), text)));
  }

  private void findInSyntax() {
    if (table.problem() != null)
      add("a table needs a repair before the rules of 0.6 accept it: " + table.problem());
    for (int column = 0; column < table.inputs().size(); column++) findBoolean(column);
    long defaults = table.outputs().stream().filter(each -> each.defaultEntry() != null).count();
    boolean alwaysMatches =
        table.rules().stream().anyMatch(rule -> rule.inputs().stream().allMatch(InputEntry::isAny));
    if (defaults > 0 && defaults < table.outputs().size() && !alwaysMatches)
      add(
          "only some outputs have a default. If no rule matches, the rules of 0.6 give an object with all outputs, and earlier rules "
              + (defaults == 1 ? "give the bare default" : "leave out the others"));
  }

  private void findBoolean(int column) {
    boolean isBoolean = isBoolean(column);
    for (int i = 0; i < table.rules().size(); i++) {
      InputEntry entry = table.rules().get(i).inputs().get(column);
      if (!entry.hasComparedLiteral() && !(isBoolean && entry.hasValues())) continue;
      add(
          "rule %d has the input entry '%s'. The rules of 0.6 compare its value with the input, and earlier rules take the value true as a match"
              .formatted(i + 1, entry.syntax().text().strip()));
      return;
    }
  }

  /// Whether the model shows that an input can be a boolean other than `true`.
  private boolean isBoolean(int column) {
    Table.Input input = table.inputs().get(column);
    return switch (input.expression().expression()) {
      case ConstBool literal -> !literal.value();
      case Comparison _, Conjunction _, Disjunction _ -> true;
      default ->
          input.isBoolean()
              || table.rules().stream()
                  .anyMatch(
                      rule ->
                          rule.inputs().get(column).syntax().expression() instanceof InputEqualTo);
    };
  }

  private void findInHitPolicy() {
    if (table.rules().isEmpty()) return;
    BuiltinAggregator aggregator = table.source().aggregation();
    try {
      switch (table.source().hitPolicy()) {
        case PRIORITY, OUTPUT_ORDER -> {
          if (ordersDifferently())
            add(
                "the rules of 0.6 order the matched rules by the list of output values, which earlier rules misread");
        }
        case ANY -> {
          if (acceptsMoreAsEqual())
            add(
                "several rules can match with equal contexts or instants. The rules of 0.6 give that value, and earlier rules fail");
        }
        case COLLECT -> {
          if ((aggregator == BuiltinAggregator.MIN || aggregator == BuiltinAggregator.MAX)
              && aggregatesMore())
            add(
                aggregator
                    + " has outputs that are not numbers. The rules of 0.6 compare them, and earlier rules fail");
        }
        default -> {}
      }
    } catch (EvaluationException _) {
      // An output value that cannot be evaluated without variables shows nothing.
    }
  }

  private boolean ordersDifferently() throws EvaluationException {
    if (table.rules().size() < 2) return false;
    for (int column = 0; column < table.outputs().size(); column++)
      if (hasVariables(column) && misreadsList(column)) return true;
    List<List<Val>> rows = rows();
    return sortsDifferently(table.outputs(), rows) && differsForSomePair(rows);
  }

  private boolean hasVariables(int column) {
    return table.rules().stream()
        .flatMap(rule -> Syntax.partsOf(rule.outputs().get(column).expression()).stream())
        .anyMatch(Ref.class::isInstance);
  }

  /// Whether the values that a list allows are ordered differently.
  private boolean misreadsList(int column) throws EvaluationException {
    Table.Output output = table.outputs().get(column);
    List<Exp> items = output.values().items();
    var rows = new ArrayList<List<Val>>();
    for (Val value :
        RuleOverlap.samplesAround(items.stream().flatMap(i -> Syntax.partsOf(i).stream()).toList()))
      if (output.values().rankOf(value, cells) < items.size()) rows.add(List.of(value));
    return !rows.isEmpty() && sortsDifferently(List.of(output), rows);
  }

  /// Tries both directions, because rows of the same priority keep their order.
  private boolean sortsDifferently(List<Table.Output> outputs, List<List<Val>> rows)
      throws EvaluationException {
    List<List<Val>> distinct = rows.stream().distinct().limit(MAX_ROWS).toList();
    return differs(HitPolicy.OUTPUT_ORDER, outputs, distinct)
        || differs(HitPolicy.OUTPUT_ORDER, outputs, distinct.reversed());
  }

  private boolean acceptsMoreAsEqual() throws EvaluationException {
    List<List<Val>> rows = rows();
    return rows.stream().flatMap(List::stream).anyMatch(TableDifferences::hasSeveralForms)
        && differsForSomePair(rows);
  }

  private static boolean hasSeveralForms(Val value) {
    return switch (value) {
      case ValContext _, ValDateTime _, ValTime _ -> true;
      case ValList list -> list.itemsAsSeq().exists(TableDifferences::hasSeveralForms);
      default -> false;
    };
  }

  private boolean aggregatesMore() throws EvaluationException {
    for (List<Val> row : rows())
      if (differs(HitPolicy.COLLECT, table.outputs(), List.of(row))) return true;
    return false;
  }

  private List<List<Val>> rows() {
    return table.rules().stream()
        .map(rule -> rule.outputs().stream().map(this::valueOrNull).toList())
        .toList();
  }

  private Val valueOrNull(ParsedExpression entry) {
    try {
      Val value = cells.evaluate(entry);
      Budget.current().weigh(value);
      return value;
    } catch (EvaluationException _) {
      return ValNull$.MODULE$;
    }
  }

  private boolean differsForSomePair(List<List<Val>> rows) throws EvaluationException {
    HitPolicy policy = table.source().hitPolicy();
    int pairs = 0;
    for (int second = 1; second < rows.size(); second++) {
      for (int first = 0; first < second; first++) {
        if (++pairs > MAX_PAIRS) return true;
        if (differs(policy, table.outputs(), List.of(rows.get(first), rows.get(second)))
            && RuleOverlap.isPossible(table.rules().get(first), table.rules().get(second), cells))
          return true;
      }
    }
    return false;
  }

  /// Whether the results differ if exactly the rules with these outputs match.
  private boolean differs(HitPolicy policy, List<Table.Output> outputs, List<List<Val>> rows)
      throws EvaluationException {
    var policies = new HitPolicies(outputs, cells);
    Either<Failure, Val> now = policies.apply(policy, table.source().aggregation(), rows);
    Either<Failure, Val> earlier = byLibrary(policy, outputs, rows);
    if (now.isLeft() || earlier.isLeft()) return now.isLeft() != earlier.isLeft();
    return !policies.areEqual(now.toOption().get(), earlier.toOption().get());
  }

  private Either<Failure, Val> byLibrary(
      HitPolicy policy, List<Table.Output> outputs, List<List<Val>> rows) {
    // The library splits the lists in each call.
    for (Table.Output output : outputs) Budget.current().spend(output.values().items().size());
    var rules = new ArrayList<ParsedRule>();
    for (List<Val> row : rows) {
      var entries = new ListBuffer<Tuple2<String, org.camunda.dmn.parser.ParsedExpression>>();
      for (int i = 0; i < row.size(); i++) {
        var value = new FeelExpression(new ParsedExpression(new Known(row.get(i)), ""));
        entries.addOne(new Tuple2<>(outputs.get(i).source().name(), value));
      }
      rules.add(new ParsedRule("", none(), entries.toList()));
    }
    var logic =
        new ParsedDecisionTable(
            none(),
            Syntax.toScala(outputs.stream().map(Table.Output::source).toList()),
            Syntax.toScala(rules),
            policy,
            table.source().aggregation());
    var decision = new ParsedDecision("", "", logic, "", Option.empty(), none(), none());
    var library =
        new DecisionTableEvaluator(
            (entry, _) ->
                new Right<>(((Known) ((FeelExpression) entry).expression().expression()).value()));
    return library.eval(
        logic, new EvalContext(null, cells.variables(), decision, new ListBuffer<>()));
  }

  private static final class NoVariables implements EvaluationContext {
    private static final HeapLimits LIMITS = HeapLimits.forWorkIn(16 << 20);

    @Override
    public byte @Nullable [] variable(String name) {
      return null;
    }

    @Override
    public long nowMs() {
      return 0;
    }

    @Override
    public long nextRandom() {
      return 0;
    }

    @Override
    public HeapLimits limits() {
      return LIMITS;
    }
  }
}
