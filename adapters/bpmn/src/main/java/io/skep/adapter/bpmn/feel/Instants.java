package io.skep.adapter.bpmn.feel;

import io.skep.adapter.bpmn.feel.function.ListFunctions;
import java.time.Duration;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.function.UnaryOperator;
import org.camunda.feel.context.Context;
import org.camunda.feel.impl.interpreter.ValComparator;
import org.camunda.feel.syntaxtree.ClosedRangeBoundary;
import org.camunda.feel.syntaxtree.OpenRangeBoundary;
import org.camunda.feel.syntaxtree.RangeBoundary;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValContext;
import org.camunda.feel.syntaxtree.ValDateTime;
import org.camunda.feel.syntaxtree.ValList;
import org.camunda.feel.syntaxtree.ValRange;
import org.camunda.feel.syntaxtree.ValTime;
import org.camunda.feel.syntaxtree.ZonedTime;
import org.jspecify.annotations.NullMarked;
import scala.Tuple2;
import scala.collection.immutable.Map$;
import scala.collection.immutable.VectorBuilder;

/// Makes times equal that are the same instant, such as `11:00+02:00` and `09:00Z`. The library
/// orders different instants correctly, but then also compares the offsets and zones.
///
/// These methods visit all of a value, so the caller must have weighed it with the [Budget].
@NullMarked
@SuppressWarnings("ReferenceEquality")
public // a value that needs no change is returned itself
final class Instants {
  private static final ValComparator COMPARATOR = new ValComparator(Evaluator.VALUES);
  private static final long DAY_NANOS = Duration.ofDays(1).toNanos();

  private Instants() {}

  /// A quick check that is true for every value that is or contains a time with an offset.
  static boolean mayContainZoned(Val value) {
    return switch (value) {
      case ValDateTime _, ValTime _ -> true;
      case ValList list -> list.itemsAsSeq().exists(Instants::mayContainZoned);
      case ValContext context -> !(context.context() instanceof JsonMembers);
      default -> false;
    };
  }

  /// Whether two values contain times and differ at most in the offsets and zones of those.
  public static boolean areSame(Val x, Val y) {
    if (x.getClass() != y.getClass() || !mayContainZoned(x) || !mayContainZoned(y)) return false;
    var budget = Budget.current();
    long held = budget.held();
    Val first = normalize(x);
    Val second = normalize(y);
    budget.release(held);
    return (first != x || second != y) && COMPARATOR.equals(first, second);
  }

  /// Prepares the operand of a unary test: if it, or one of its items, [is the same][#areSame] as
  /// the input, the input replaces it.
  static Val align(Val operand, Val input) {
    if (areSame(operand, input)) return input;
    if (!(operand instanceof ValList list)) return operand;
    return map(
        list,
        item -> {
          // Each comparison visits the input again.
          Budget.current().weigh(input);
          return areSame(item, input) ? input : item;
        });
  }

  /// Converts all times in a value to one form for each instant.
  public static Val normalize(Val value) {
    return switch (value) {
      case ValDateTime dateTime -> normalizeDateTime(dateTime);
      case ValTime time -> normalizeTime(time);
      case ValList list -> map(list, Instants::normalize);
      case ValContext context when !(context.context() instanceof JsonMembers) ->
          normalizeEntries(context);
      case ValRange range -> normalizeRange(range);
      default -> value;
    };
  }

  private static Val normalizeDateTime(ValDateTime dateTime) {
    ZonedDateTime value = dateTime.value();
    if (value.getZone().equals(ZoneOffset.UTC)) return dateTime;
    Budget.current().holdOther(dateTime);
    return new ValDateTime(value.withZoneSameInstant(ZoneOffset.UTC));
  }

  /// A time that falls on another day in UTC gets an extreme offset instead, which keeps its order.
  private static Val normalizeTime(ValTime time) {
    ZonedTime value = time.value();
    if (value.zone().isEmpty() && value.offset().equals(ZoneOffset.UTC)) return time;
    long nanos = value.nanos();
    ZoneOffset offset =
        nanos < 0 ? ZoneOffset.MAX : nanos < DAY_NANOS ? ZoneOffset.UTC : ZoneOffset.MIN;
    LocalTime local =
        OffsetTime.of(value.time(), value.offset()).withOffsetSameInstant(offset).toLocalTime();
    Budget.current().holdOther(time);
    return new ValTime(new ZonedTime(local, offset, scala.Option.empty()));
  }

  private static Val normalizeEntries(ValContext context) {
    var entries = Map$.MODULE$.<String, Object>newBuilder();
    boolean[] isChanged = {false};
    ContextEntries.forEach(
        context.context(),
        (name, entry) -> {
          Object normal = entry instanceof Val value ? normalize(value) : entry;
          isChanged[0] |= normal != entry;
          entries.addOne(new Tuple2<>(name, normal));
        });
    if (!isChanged[0]) return context;
    var variables = entries.result();
    Budget.current().hold((long) Budget.ENTRY_BYTES * variables.size());
    return new ValContext(new Context.StaticContext(variables, Map$.MODULE$.empty()));
  }

  private static Val normalizeRange(ValRange range) {
    RangeBoundary start = normalizeBoundary(range.start());
    RangeBoundary end = normalizeBoundary(range.end());
    return start == range.start() && end == range.end() ? range : new ValRange(start, end);
  }

  private static RangeBoundary normalizeBoundary(RangeBoundary boundary) {
    Val value = normalize(boundary.value());
    if (value == boundary.value()) return boundary;
    return boundary.isClosed() ? new ClosedRangeBoundary(value) : new OpenRangeBoundary(value);
  }

  /// Copies the list only if an item changes.
  static Val map(ValList list, UnaryOperator<Val> change) {
    VectorBuilder<Val> copy = null;
    var items = list.itemsAsSeq().iterator();
    for (int i = 0; items.hasNext(); i++) {
      Val item = items.next();
      Val changed = change.apply(item);
      if (copy == null && changed != item) {
        Budget.current().hold((long) Budget.PLACE_BYTES * list.itemsAsSeq().size());
        copy = new VectorBuilder<>();
        copy.addAll(list.itemsAsSeq().iterator().take(i));
      }
      if (copy != null) copy.addOne(changed);
    }
    return copy == null ? list : ListFunctions.list(copy);
  }
}
