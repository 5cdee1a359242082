package io.skep.adapter.history.sql;

import io.skep.domain.search.Hits;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Use;
import io.skep.port.out.history.Cancellation;
import io.skep.port.out.history.HistoryException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/// Runs the statements of searches and reads their results, with limits that protect the heap.
///
/// All methods throw [HistoryException] once the search is cancelled.
public record ResultReader(Connection connection, Dialect dialect, Cancellation cancellation) {
  /// The count limit. Counting further takes time, and users do not page through that many hits.
  public static final int MOST_COUNTED = 10_000;

  /// How much text a page may have, in UTF-16 units. It has to fit into a message between brokers.
  public static final int MOST_PAGE_CHARS = 1_000_000;

  /// Receives the rows of a result.
  @FunctionalInterface
  public interface Rows {
    /// Receives the current row, and returns whether to continue.
    boolean take(ResultSet row) throws SQLException;
  }

  /// Receives the found items one by one.
  @FunctionalInterface
  public interface Taker {
    void take(Hit hit) throws SQLException;
  }

  /// Runs a statement whose rows have no long values.
  public void read(Sql sql, Rows rows) throws SQLException {
    read(sql, dialect.fetchSize(false), rows);
  }

  /// Maps a row to a value.
  @FunctionalInterface
  public interface RowReading<T> {
    T read(ResultSet row) throws SQLException;
  }

  /// Runs a statement that gives one row, as those with aggregates do.
  public <T> T one(Sql sql, RowReading<T> reading) throws SQLException {
    var found = new ArrayList<T>(1);
    read(
        sql,
        row -> {
          found.add(reading.read(row));
          return false;
        });
    return found.getFirst();
  }

  /// Runs a query for one column of numbers, and skips `NULL`. The caller must limit the row count.
  public List<Long> numbers(Sql sql) throws SQLException {
    var numbers = new ArrayList<Long>();
    read(
        sql,
        0,
        row -> {
          long number = row.getLong(1);
          if (!row.wasNull()) numbers.add(number);
          return true;
        });
    return numbers;
  }

  private void read(Sql sql, int fetchSize, Rows rows) throws SQLException {
    check();
    try (PreparedStatement statement = connection.prepareStatement(sql.text())) {
      sql.bindTo(statement);
      if (fetchSize > 0) statement.setFetchSize(fetchSize);
      try (ResultSet found = statement.executeQuery()) {
        while (found.next() && rows.take(found)) check();
      }
    }
  }

  private void check() {
    if (cancellation.isCancelled()) throw HistoryException.cancelled();
  }

  /// Reads a page.
  ///
  /// @param total the number of hits on all pages, as far as they were counted
  /// @param mostCounted the count limit, beyond which the total is only a lower bound
  public Hits page(SearchSql statements, Search search, long total, int mostCounted)
      throws SQLException {
    var page = new PageRows(statements, search);
    int fetchSize = dialect.fetchSize(search.whole() && hasLongValues(search));
    for (Sql sql : total == 0 ? List.<Sql>of() : statements.page(search))
      if (page.wantsMore()) read(sql, fetchSize, page);
    if (search.page().before() != null) Collections.reverse(page.hits);
    return new Hits(page.hits, Math.min(total, mostCounted), total > mostCounted, page.isCut);
  }

  private static boolean hasLongValues(Search search) {
    return search.entity().fields().stream()
        .anyMatch(field -> field.is(Use.CUT) || field.is(Use.DETAIL));
  }

  /// Passes each item to `taker`, untruncated and without a page limit.
  public void each(SearchSql statements, Taker taker) throws SQLException {
    read(
        statements.all(true),
        dialect.fetchSize(true),
        row -> {
          taker.take(hit(statements, row));
          return true;
        });
  }

  /// Counts in groups.
  ///
  /// @throws HistoryException if there are too many groups
  public List<Tally.Group> groups(SearchSql statements, Tally tally) throws SQLException {
    return groups(statements.count(tally), tally);
  }

  /// Counts in groups with a statement that selects the values of a group, its bin if there are
  /// bins, and a count. Counts of equal groups are added up.
  public List<Tally.Group> groups(Sql counts, Tally tally) throws SQLException {
    var groups = new GroupCounts(tally.entity());
    read(
        counts,
        row -> {
          var values = new ArrayList<>(values(tally.by(), row, 1));
          if (tally.bins() != null) {
            long bin = row.getLong(values.size() + 1);
            values.add(row.wasNull() ? null : bin);
          }
          groups.add(values, row.getLong(values.size() + 1));
          return true;
        });
    return groups.toList();
  }

  private Hit hit(SearchSql statements, ResultSet row) throws SQLException {
    return new Hit(row.getLong(1), values(statements.entity().fields(), row, 2));
  }

  private List<Object> values(List<Field> fields, ResultSet row, int column) throws SQLException {
    var values = new Object[fields.size()];
    for (int i = 0; i < values.length; i++)
      values[i] = dialect.read(fields.get(i), row, column + i);
    return Arrays.asList(values);
  }

  /// Gathers hits until the page is full or would grow too large.
  private final class PageRows implements Rows {
    private final SearchSql statements;
    private final int limit;
    private final List<Hit> hits = new ArrayList<>();
    private long chars;
    private boolean isCut;

    PageRows(SearchSql statements, Search search) {
      this.statements = statements;
      this.limit = search.page().limit();
    }

    boolean wantsMore() {
      return !isCut && hits.size() < limit;
    }

    @Override
    public boolean take(ResultSet row) throws SQLException {
      isCut = chars >= MOST_PAGE_CHARS;
      if (isCut) return false;
      Hit hit = hit(statements, row);
      hits.add(hit);
      chars += GroupCounts.charsOf(hit.values());
      return wantsMore();
    }
  }
}
