package io.skep.camunda7.query;

import io.skep.api.camunda7.Like;
import io.skep.camunda7.api.EngineApi;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Date;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The engine's `Query` interface, with criteria and orders that are applied in Java. A criterion
/// that is given again replaces its earlier value. Not thread-safe.
///
/// @param <T> the implementation of a result
@SuppressWarnings("JavaUtilDate") // The engine's API has this type.
public abstract class Query<T> {
  /// Reads a property of a result.
  public interface Getter<T, V> {
    @Nullable V of(T row);
  }

  /// An order of the results.
  ///
  /// @param field that gives the same order in Skep's search, if there is one
  record Order<T>(Comparator<T> comparator, @Nullable String field, boolean isDescending) {}

  protected final EngineApi api;
  final Map<String, Predicate<T>> conditions = new LinkedHashMap<>();
  final List<Order<T>> orders = new ArrayList<>();

  /// Whether the query is needed to find and repair a failed step.
  protected boolean ignoresFailures;

  private @Nullable Comparator<T> tieBreaker;
  private int tiedOrder;

  protected Query(EngineApi api) {
    this.api = api;
  }

  /// Returns the rows to which the criteria are applied.
  protected abstract List<T> candidates();

  /// Returns the engine's object for a row.
  protected abstract Object result(T row);

  protected final RuntimeException failure(String message) {
    return api.exception("engine.ProcessEngineException", message);
  }

  protected final <V> V required(@Nullable V value) {
    if (value != null) return value;
    throw api.exception(
        "engine.exception.NullValueException", "Expected a value for the query, but it is null");
  }

  protected final Query<T> keep(String criterion, Predicate<T> condition) {
    conditions.put(criterion, condition);
    return this;
  }

  protected final Query<T> keepEqual(
      String criterion, Getter<T, ?> getter, @Nullable Object value) {
    Object wanted = required(value);
    return keep(criterion, row -> wanted.equals(getter.of(row)));
  }

  /// For the criteria whose empty list Camunda 7 refuses. It ignores that of the others.
  protected final <V extends Collection<String>> V notEmpty(@Nullable V values) {
    if (values != null && !values.isEmpty()) return values;
    throw failure("Expected values for the query, but there are none");
  }

  /// As in Camunda 7, an empty array does not restrict the query.
  protected final Query<T> keepIn(String criterion, Getter<T, String> getter, String[] values) {
    var wanted = new HashSet<>(Arrays.asList(required(values)));
    return keep(criterion, row -> wanted.isEmpty() || wanted.contains(getter.of(row)));
  }

  protected final Query<T> keepLike(String criterion, Getter<T, String> getter, String pattern) {
    return keepMatching(criterion, getter, Like.regex(required(pattern), false));
  }

  protected final Query<T> keepMatching(String criterion, Getter<T, String> getter, Pattern regex) {
    return keep(
        criterion,
        row -> {
          String text = getter.of(row);
          return text != null && regex.matcher(text).matches();
        });
  }

  /// Keeps the rows whose time is from `minMs` to `maxMs`, both inclusive.
  protected final Query<T> keepBetween(
      String criterion, Getter<T, Date> getter, long minMs, long maxMs) {
    return keep(
        criterion,
        row -> {
          Date time = getter.of(row);
          return time != null && time.getTime() >= minMs && time.getTime() <= maxMs;
        });
  }

  protected final long millis(Date date) {
    return required(date).getTime();
  }

  protected final <V extends Comparable<V>> Query<T> orderBy(Getter<T, V> getter) {
    return orderBy(getter, null);
  }

  /// Adds an order.
  ///
  /// @param field lets Skep sort, so that a page does not need all results
  protected final <V extends Comparable<V>> Query<T> orderBy(
      Getter<T, V> getter, @Nullable String field) {
    Comparator<T> comparator =
        (one, other) -> {
          V left = getter.of(one);
          V right = getter.of(other);
          if (left != null && right != null) return left.compareTo(right);
          return Boolean.compare(left == null, right == null);
        };
    orders.add(new Order<>(comparator, field, false));
    return this;
  }

  /// Refines the last order, in its direction, for rows that no later order separates.
  protected final Query<T> breakTiesBy(Comparator<T> comparator) {
    tieBreaker = comparator;
    tiedOrder = orders.size() - 1;
    return this;
  }

  public Object asc() {
    return direction(false);
  }

  public Object desc() {
    return direction(true);
  }

  private Query<T> direction(boolean isDescending) {
    if (orders.isEmpty())
      throw failure("Expected an orderBy method before asc or desc, but there is none");
    Order<T> last = orders.remove(orders.size() - 1);
    orders.add(new Order<>(last.comparator(), last.field(), isDescending));
    return this;
  }

  /// Returns up to `limit` matching rows, in their order.
  List<T> first(int limit) {
    var comparators = new ArrayList<Comparator<T>>();
    for (Order<T> order : orders)
      comparators.add(order.isDescending() ? order.comparator().reversed() : order.comparator());
    if (tieBreaker != null)
      comparators.add(orders.get(tiedOrder).isDescending() ? tieBreaker.reversed() : tieBreaker);
    Stream<T> rows = matching();
    return comparators.stream()
        .reduce(Comparator::thenComparing)
        .map(rows::sorted)
        .orElse(rows)
        .limit(limit)
        .toList();
  }

  private Stream<T> matching() {
    return candidates().stream()
        .filter(row -> conditions.values().stream().allMatch(each -> each.test(row)));
  }

  public long count() {
    return matching().count();
  }

  public @Nullable Object singleResult() {
    List<Object> found = listPage(0, 2);
    if (found.size() <= 1) return found.isEmpty() ? null : found.get(0);
    throw failure("Expected at most one result of the query, but there are more");
  }

  public List<Object> list() {
    return listPage(0, Integer.MAX_VALUE);
  }

  public List<Object> unlimitedList() {
    return list();
  }

  /// Returns up to `max` of the engine's objects in a mutable list, without the `first` ones.
  public List<Object> listPage(int first, int max) {
    if (first < 0 || max < 0)
      throw failure("Expected a page of 0 or more, but got %d and %d".formatted(first, max));
    return first((int) Math.min((long) first + max, Integer.MAX_VALUE)).stream()
        .skip(first)
        .map(this::result)
        .collect(Collectors.toCollection(ArrayList::new));
  }
}
