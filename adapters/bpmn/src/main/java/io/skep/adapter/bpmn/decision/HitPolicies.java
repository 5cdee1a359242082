package io.skep.adapter.bpmn.decision;

import static java.util.stream.Collectors.joining;

import io.skep.adapter.bpmn.feel.Budget;
import io.skep.adapter.bpmn.feel.CountedInterpreter.Known;
import io.skep.adapter.bpmn.feel.EmbeddedFeel.EvaluationException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.camunda.bpm.model.dmn.BuiltinAggregator;
import org.camunda.bpm.model.dmn.HitPolicy;
import org.camunda.dmn.DmnEngine.Failure;
import org.camunda.feel.context.Context;
import org.camunda.feel.syntaxtree.Equal;
import org.camunda.feel.syntaxtree.GreaterThan;
import org.camunda.feel.syntaxtree.LessThan;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValBoolean;
import org.camunda.feel.syntaxtree.ValContext;
import org.camunda.feel.syntaxtree.ValList;
import org.camunda.feel.syntaxtree.ValNumber;
import org.jspecify.annotations.Nullable;
import scala.Tuple2;
import scala.collection.immutable.Map$;
import scala.collection.immutable.TreeSeqMap;
import scala.math.BigDecimal$;
import scala.util.Either;
import scala.util.Left;
import scala.util.Right;

/// Combines the outputs of the matched rules into the result of a table. A row has the values of
/// one rule, one for each output column. Failures have the texts that Camunda's users know.
record HitPolicies(List<Table.Output> outputs, Cells cells) {

  /// @param aggregator `null` if there is none; only `COLLECT` has one
  /// @param rows at least one, in the order of the rules
  Either<Failure, Val> apply(
      HitPolicy policy, @Nullable BuiltinAggregator aggregator, List<List<Val>> rows)
      throws EvaluationException {
    return switch (policy) {
      case FIRST -> new Right<>(valueOf(rows.getFirst()));
      case UNIQUE ->
          rows.size() == 1
              ? new Right<>(valueOf(rows.getFirst()))
              : violation(
                  "multiple values aren't allowed for UNIQUE", rows.stream().map(this::describe));
      case ANY -> any(rows);
      case PRIORITY -> new Right<>(valueOf(byPriority(rows).getFirst()));
      case OUTPUT_ORDER -> new Right<>(listOf(byPriority(rows)));
      case RULE_ORDER -> new Right<>(listOf(rows));
      case COLLECT ->
          aggregator == null
              ? new Right<>(listOf(rows))
              : aggregate(aggregator, rows.stream().map(List::getFirst).toList());
    };
  }

  /// The value of a single output, or a context with several.
  Val valueOf(List<Val> row) {
    if (row.size() == 1) return row.getFirst();
    var entries = TreeSeqMap.<String, Object>newBuilder();
    for (int i = 0; i < row.size(); i++)
      entries.addOne(new Tuple2<>(outputs.get(i).source().name(), row.get(i)));
    return new ValContext(new Context.StaticContext(entries.result(), Map$.MODULE$.empty()));
  }

  private Val listOf(List<List<Val>> rows) {
    return new ValList(Syntax.toScala(rows.stream().map(this::valueOf).toList()));
  }

  private Either<Failure, Val> any(List<List<Val>> rows) throws EvaluationException {
    for (List<Val> row : rows.subList(1, rows.size())) {
      for (int i = 0; i < row.size(); i++) {
        if (!areEqual(rows.getFirst().get(i), row.get(i)))
          return violation(
              "different values aren't allowed for ANY",
              rows.stream().map(this::describe).distinct());
      }
    }
    return new Right<>(valueOf(rows.getFirst()));
  }

  /// FEEL's `=` is null for ranges and functions, even for the same one.
  boolean areEqual(Val x, Val y) throws EvaluationException {
    return Cells.isTrue(cells.evaluate(new Equal(new Known(x), new Known(y)), "ANY"))
        || x.equals(y);
  }

  private static Either<Failure, Val> violation(String what, Stream<String> rows) {
    return failure("%s hit policy. found: 'List(%s)'".formatted(what, rows.collect(joining(", "))));
  }

  private String describe(List<Val> row) {
    var entries = new StringJoiner(", ", "Map(", ")");
    for (int i = 0; i < row.size(); i++)
      entries.add(outputs.get(i).source().name() + " -> " + textOf(row.get(i)));
    return entries.toString();
  }

  private static String textOf(Val value) {
    Budget.current().weigh(value);
    return value.toString();
  }

  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Ranked(List<Val> row, int[] ranks) {}

  /// The leftmost column with different priorities decides, and else the order of the rules.
  private List<List<Val>> byPriority(List<List<Val>> rows) throws EvaluationException {
    if (rows.size() == 1) return rows;
    var ranked = new ArrayList<Ranked>();
    for (List<Val> row : rows) {
      int[] ranks = new int[row.size()];
      for (int i = 0; i < ranks.length; i++)
        ranks[i] = outputs.get(i).values().rankOf(row.get(i), cells);
      ranked.add(new Ranked(row, ranks));
    }
    ranked.sort(Comparator.comparing(Ranked::ranks, Arrays::compare));
    return ranked.stream().map(Ranked::row).toList();
  }

  private Either<Failure, Val> aggregate(BuiltinAggregator aggregator, List<Val> values)
      throws EvaluationException {
    return switch (aggregator) {
      // DMN counts distinct values, but Camunda's users count the rules.
      case COUNT -> new Right<>(new ValNumber(BigDecimal$.MODULE$.apply(values.size())));
      case SUM -> sum(values);
      case MIN, MAX -> extreme(aggregator, values);
    };
  }

  private static Either<Failure, Val> sum(List<Val> values) {
    for (Val value : values)
      if (!(value instanceof ValNumber))
        return failure("expected number but found '%s'".formatted(textOf(value)));
    var sum = ((ValNumber) values.getFirst()).value();
    for (Val value : values.subList(1, values.size())) sum = sum.$plus(((ValNumber) value).value());
    return new Right<>(new ValNumber(sum));
  }

  private Either<Failure, Val> extreme(BuiltinAggregator aggregator, List<Val> values)
      throws EvaluationException {
    Val best = values.getFirst();
    for (Val value : values) {
      if (!value.isComparable() || value instanceof ValList) return unordered(value);
      var x = new Known(value);
      var y = new Known(best);
      var test = aggregator == BuiltinAggregator.MIN ? new LessThan(x, y) : new GreaterThan(x, y);
      if (!(cells.evaluate(test, aggregator.name()) instanceof ValBoolean isBetter))
        return unordered(value);
      if (isBetter.value()) best = value;
    }
    return new Right<>(best);
  }

  private static Either<Failure, Val> unordered(Val value) {
    return failure(
        "expected numbers, strings, dates, times or durations of one type but found '%s'"
            .formatted(textOf(value)));
  }

  private static Either<Failure, Val> failure(String message) {
    return new Left<>(new Failure(message));
  }
}
