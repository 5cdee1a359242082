package io.skep.adapter.bpmn.decision;

import io.skep.adapter.bpmn.decision.WrittenTable.Column;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.camunda.feel.syntaxtree.Exp;
import org.camunda.feel.syntaxtree.Ref;
import org.jspecify.annotations.Nullable;

/// Searches the rows of a table for inputs that several of them match, or none. A cell that is not
/// made of literals never leads to a result: it may match every input, but is not certain to.
final class RowSearch {
  /// The work that is left for the tables of one file. All of it takes less than a second.
  static final class Allowance {
    private long left = 60_000_000;

    private void spend(long work) {
      left -= work;
      if (left < 0) throw new TooLargeException();
    }
  }

  /// The allowance is used up.
  static final class TooLargeException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /// Limits the depth of the recursion.
  private static final int MAX_INPUTS = 100;

  /// A word of a set that is kept counts as so much work, which limits the sets to about 16 MB.
  private static final int KEPT_WORD = 30;

  private final List<InputAxis> axes = new ArrayList<>();
  private final int rows;
  private final Allowance allowance;

  /// @throws TooLargeException as all methods do
  RowSearch(WrittenTable table, Allowance allowance) {
    this.allowance = allowance;
    rows = table.rows().size();
    if (table.inputs().size() > MAX_INPUTS) throw new TooLargeException();
    var byExpression = new LinkedHashMap<Object, List<Column>>();
    for (Column column : table.inputs()) {
      Exp syntax = column.expression() == null ? null : column.expression().syntax();
      byExpression
          .computeIfAbsent(syntax == null ? column.xml() : syntax, _ -> new ArrayList<>())
          .add(column);
    }
    var earlier = new ArrayList<List<String>>();
    byExpression.forEach(
        (expression, columns) -> {
          long literals =
              columns.stream()
                  .flatMap(column -> column.cells().stream())
                  .flatMap(WrittenCell::literals)
                  .distinct()
                  .count();
          allowance.spend(KEPT_WORD * 2L * rows * columns.size() * (2 * literals / Long.SIZE + 1));
          List<List<String>> paths = expression instanceof Exp exp ? pathsOf(exp) : List.of();
          // The value of `amount > 5` depends on that of `amount`, and a constant has only one.
          allowance.spend((long) paths.size() * earlier.size());
          boolean isFree =
              !paths.isEmpty() && paths.stream().noneMatch(path -> overlaps(path, earlier));
          earlier.addAll(paths);
          axes.add(new InputAxis(columns, isFree));
        });
  }

  private static List<List<String>> pathsOf(Exp expression) {
    List<String> whole = Syntax.pathOf(expression);
    if (!whole.isEmpty()) return List.of(whole);
    return Syntax.partsOf(expression).stream()
        .filter(Ref.class::isInstance)
        .map(Syntax::pathOf)
        .toList();
  }

  private static boolean overlaps(List<String> path, List<List<String>> others) {
    return others.stream()
        .anyMatch(
            other ->
                Collections.indexOfSubList(path, other) == 0
                    || Collections.indexOfSubList(other, path) == 0);
  }

  /// Returns an input that both rows match, or `null` if none is certain.
  @Nullable String commonInput(int row, int other) {
    for (InputAxis axis : axes) {
      allowance.spend(axis.words());
      if (!axis.row(row).must().intersects(axis.row(other).must())) return null;
    }
    var values = new ArrayList<@Nullable String>();
    for (InputAxis axis : axes) {
      allowance.spend(3L * axis.words());
      if (axis.isAny(row) && axis.isAny(other)) continue;
      var common = (BitSet) axis.likely().clone();
      common.and(axis.row(row).must());
      common.and(axis.row(other).must());
      if (common.isEmpty()) return null;
      if (common.intersects(axis.intended())) common.and(axis.intended());
      values.add(axis.describe(common.nextSetBit(0)));
    }
    return describe(values);
  }

  /// Whether one row matches every input that another one does, null included.
  boolean covers(int row, int other) {
    for (InputAxis axis : axes) {
      allowance.spend(axis.words());
      if (axis.isAny(row) || axis.isSame(row, other)) continue;
      if (!axis.row(row).must().intersects(axis.row(other).may())) return false;
      allowance.spend(2L * axis.words());
      var rest = (BitSet) axis.row(other).may().clone();
      rest.andNot(axis.row(row).must());
      if (!rest.isEmpty()) return false;
    }
    return true;
  }

  /// Returns an input that no row matches, or `null` if it finds none.
  ///
  /// @param isIntended whether only the values count that the author seems to have meant to cover
  @Nullable String unmatchedInput(boolean isIntended) {
    if (rows == 0) return null;
    List<InputAxis> order =
        axes.stream().sorted(Comparator.comparing(axis -> !axis.isOpenList())).toList();
    var chosen = new LinkedHashMap<InputAxis, Integer>();
    if (!findGap(order, IntStream.range(0, rows).boxed().toList(), isIntended, chosen)) return null;
    return describe(
        axes.stream()
            .filter(chosen::containsKey)
            .map(axis -> axis.describe(Objects.requireNonNull(chosen.get(axis))))
            .toList());
  }

  /// @param candidates the rows that may match the values chosen so far
  private boolean findGap(
      List<InputAxis> open,
      List<Integer> candidates,
      boolean isIntended,
      Map<InputAxis, Integer> chosen) {
    if (candidates.isEmpty()) return true;
    if (open.isEmpty()) return false;
    InputAxis axis = open.getFirst();
    List<InputAxis> rest = open.subList(1, open.size());
    allowance.spend((long) candidates.size() * open.size());
    for (int row : candidates) if (open.stream().allMatch(each -> each.isAny(row))) return false;
    if (candidates.stream().allMatch(axis::isAny))
      return findGap(rest, candidates, isIntended, chosen);

    var values = (BitSet) (isIntended ? axis.intended() : axis.likely()).clone();
    // Not every pair of codes exists: a table of countries and regions lacks most of them.
    if (isIntended && axis.isOpenList() && !chosen.isEmpty()) values.and(listed(axis, candidates));
    Set<List<Integer>> tried = new HashSet<>();
    for (int value : values.stream().toArray()) {
      allowance.spend(4L * candidates.size());
      List<Integer> matching =
          candidates.stream().filter(row -> axis.row(row).may().get(value)).toList();
      allowance.spend((long) KEPT_WORD * matching.size());
      if (!tried.add(matching)) continue;
      chosen.put(axis, value);
      if (findGap(rest, matching, isIntended, chosen)) return true;
    }
    chosen.remove(axis);
    return false;
  }

  private BitSet listed(InputAxis axis, List<Integer> candidates) {
    allowance.spend((long) candidates.size() * axis.words());
    var listed = new BitSet();
    for (int row : candidates) if (!axis.isAny(row)) listed.or(axis.row(row).may());
    return listed;
  }

  private static String describe(List<@Nullable String> values) {
    List<String> known = values.stream().filter(Objects::nonNull).toList();
    return known.isEmpty() ? "every input" : String.join(" and ", known);
  }
}
