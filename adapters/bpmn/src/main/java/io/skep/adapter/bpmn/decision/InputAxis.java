package io.skep.adapter.bpmn.decision;

import io.skep.adapter.bpmn.decision.WrittenCell.Literal;
import io.skep.adapter.bpmn.decision.WrittenCell.LiteralType;
import io.skep.adapter.bpmn.decision.WrittenCell.Span;
import io.skep.adapter.bpmn.decision.WrittenTable.Column;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One input of a table, with a sample from each range into which the literals of its cells divide
/// all values. Sets of values are sets of positions among the samples. The position after the last
/// sample stands for null and for the values of other types.
final class InputAxis {
  /// What a row accepts. The sets are equal for a cell of literals, except for null.
  ///
  /// @param must the values that certainly match
  /// @param may the values that possibly match
  record Accepted(BitSet must, BitSet may) {}

  private final List<Column> columns;
  private final @Nullable LiteralType type;
  private final List<Literal> samples = new ArrayList<>();
  private final List<Accepted> rows = new ArrayList<>();
  private final IdentityHashMap<WrittenCell, Accepted> byCell = new IdentityHashMap<>();

  /// The samples that the column allows, and that have no more decimals than its literals.
  private final BitSet likely = new BitSet();

  /// Those of [#likely] for which the author seems to have intended a row.
  private final BitSet intended = new BitSet();

  /// Whether the cells list codes, of which the table does not say which ones exist.
  private final boolean isOpenList;

  /// @param columns all with the same expression
  /// @param isFree whether the input can have any value, whatever the other inputs are
  InputAxis(List<Column> columns, boolean isFree) {
    this.columns = columns;
    WrittenCell allowed = columns.getFirst().allowed();
    List<WrittenCell> cells = columns.stream().flatMap(each -> each.cells().stream()).toList();
    List<Literal> literals =
        Stream.concat(cells.stream(), Stream.ofNullable(allowed))
            .flatMap(WrittenCell::literals)
            .distinct()
            .toList();
    boolean hasOneType = literals.stream().map(Literal::type).distinct().count() == 1;
    type = isFree && hasOneType ? literals.getFirst().type() : null;
    addSamples(literals);
    if (allowed != null && type != null) likely.and(accepted(allowed).must);

    for (int row = 0; row < columns.getFirst().cells().size(); row++) rows.add(acceptedBy(row));
    boolean hasRanges =
        cells.stream().flatMap(cell -> cell.spans().stream()).anyMatch(span -> !span.isPoint());
    isOpenList = allowed == null && type != LiteralType.BOOLEAN && !hasRanges;
    if (allowed == null && type != LiteralType.BOOLEAN) findIntended(cells, hasRanges);
    else intended.or(likely);
    if (intended.isEmpty()) intended.or(likely);
  }

  private void addSamples(List<Literal> literals) {
    if (type == null) {
      // One sample stands for all values.
      samples.add(Literal.of(LiteralType.NUMBER, BigDecimal.ZERO));
      likely.set(0);
      return;
    }
    var all = new TreeSet<>(literals);
    int decimals = Math.max(0, all.stream().mapToInt(one -> one.number().scale()).max().orElse(0));
    BigDecimal step = BigDecimal.ONE.movePointLeft(decimals);
    switch (type) {
      case BOOLEAN ->
          all.addAll(List.of(Literal.of(type, BigDecimal.ZERO), Literal.of(type, BigDecimal.ONE)));
      case STRING -> {
        var other = new Literal(type, BigDecimal.ZERO, "other");
        for (int i = 2; !all.add(other); i++)
          other = new Literal(type, other.number(), "other" + i);
      }
      case NUMBER, DATE -> {
        all.add(Literal.of(type, all.first().number().subtract(step)));
        for (Literal literal : literals) {
          // Literals that are one step apart still have numbers between them.
          if (!all.add(Literal.of(type, literal.number().add(step))) && type == LiteralType.NUMBER)
            all.add(Literal.of(type, literal.number().add(step.movePointLeft(1))));
        }
      }
    }
    samples.addAll(all);
    for (int i = 0; i < samples.size(); i++)
      likely.set(i, samples.get(i).number().scale() <= decimals);
  }

  /// The listed values, or all between the lowest and the highest that a cell matches.
  private void findIntended(List<WrittenCell> cells, boolean hasRanges) {
    if (type == null) return;
    for (WrittenCell cell : hasRanges ? List.<WrittenCell>of() : cells)
      cell.literals().forEach(literal -> intended.set(positionOf(literal)));
    for (int row = 0; hasRanges && row < rows.size(); row++)
      if (!isAny(row)) intended.or(rows.get(row).must);
    if (hasRanges && !intended.isEmpty()) intended.set(intended.nextSetBit(0), intended.length());
    intended.and(likely);
  }

  private Accepted acceptedBy(int row) {
    Accepted first = accepted(columns.getFirst().cells().get(row));
    if (columns.size() == 1) return first;
    var all = new Accepted((BitSet) first.must.clone(), (BitSet) first.may.clone());
    for (Column column : columns) {
      all.must.and(accepted(column.cells().get(row)).must);
      all.may.and(accepted(column.cells().get(row)).may);
    }
    return all;
  }

  private Accepted accepted(WrittenCell cell) {
    return byCell.computeIfAbsent(cell, this::compute);
  }

  private Accepted compute(WrittenCell cell) {
    var everything = new BitSet();
    if (cell.isAny() || !cell.isLiteral() || type == null) {
      everything.set(0, samples.size() + 1);
      return new Accepted(cell.isAny() ? everything : new BitSet(0), everything);
    }
    var values = new BitSet();
    for (Span span : cell.spans()) {
      Literal low = span.from();
      Literal high = span.to();
      int from = low == null ? 0 : positionOf(low) + (span.hasFrom() ? 0 : 1);
      int to = high == null ? samples.size() : positionOf(high) + (span.hasTo() ? 1 : 0);
      if (from < to) values.set(from, to);
    }
    if (!cell.isNegated()) return new Accepted(values, values);
    values.flip(0, samples.size());
    var withNull = (BitSet) values.clone();
    withNull.set(samples.size());
    return new Accepted(values, withNull);
  }

  private int positionOf(Literal literal) {
    return Collections.binarySearch(samples, literal);
  }

  Accepted row(int row) {
    return rows.get(row);
  }

  /// Whether a row has only empty cells for this input.
  boolean isAny(int row) {
    return rows.get(row).must.get(samples.size());
  }

  /// Whether two rows have the same text for this input.
  boolean isSame(int row, int other) {
    for (Column column : columns)
      if (!column.cells().get(row).text().equals(column.cells().get(other).text())) return false;
    return true;
  }

  BitSet likely() {
    return likely;
  }

  BitSet intended() {
    return intended;
  }

  boolean isOpenList() {
    return isOpenList;
  }

  /// The cost of an operation on one of its sets, in words of 64 bits.
  int words() {
    return samples.size() / Long.SIZE + 1;
  }

  /// Such as `amount = 5`; `null` if the values of this input are not analyzed.
  @Nullable String describe(int position) {
    WrittenCell expression = columns.getFirst().expression();
    if (type == null || expression == null) return null;
    String text = WrittenTable.shown(expression.text());
    return "%s = %s"
        .formatted(
            text.matches(".*([<>=]| and | or | in ).*") ? "(" + text + ")" : text,
            WrittenTable.shown(samples.get(position).toString()));
  }
}
