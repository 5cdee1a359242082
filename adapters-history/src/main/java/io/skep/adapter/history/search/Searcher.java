package io.skep.adapter.history.search;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.history.store.LocalStart;
import io.skep.adapter.history.store.Table;
import io.skep.domain.json.JsonArray;
import io.skep.domain.search.Condition;
import io.skep.domain.search.Entity;
import io.skep.domain.search.Field;
import io.skep.domain.search.Hit;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;

/// Answers searches from a connection. For one thread at a time.
public final class Searcher {
  /// Counting stops here: more than that nobody goes through, and it takes time.
  public static final int MOST_COUNTED = 10_000;

  private static final HitReader READER = new HitReader(Searcher::value);

  private final Connection connection;
  private final int mostCounted;

  /// Makes one for a connection without a transaction.
  public Searcher(Connection connection) throws SQLException {
    this(connection, MOST_COUNTED);
  }

  /// Makes one that stops counting somewhere else.
  Searcher(Connection connection, int mostCounted) throws SQLException {
    this.connection = connection;
    this.mostCounted = mostCounted;
    Fits.addTo(connection);
  }

  /// Reads something.
  @FunctionalInterface
  public interface Reading<T> {
    T read() throws SQLException;
  }

  /// Has all that is read see the same state.
  public <T> T atOnce(Reading<T> reading) throws SQLException {
    if (!connection.getAutoCommit()) return reading.read();
    connection.setAutoCommit(false);
    try {
      return reading.read();
    } finally {
      connection.setAutoCommit(true);
    }
  }

  /// Finds a page, and counts what there is on all of them.
  public Hits search(Search search) throws SQLException {
    return atOnce(
        () -> {
          Counted counted = total(search);
          long total = counted.total;
          var hits = new ArrayList<Hit>();
          boolean isFrequent = total > mostCounted;
          Sql sql =
              isFrequent || counted.hits == null
                  ? SearchSql.page(search, isFrequent)
                  : SearchSql.page(search, counted.hits);
          boolean isCut = total > 0 && page(search, sql, hits);
          return new Hits(hits, Math.min(total, mostCounted), isFrequent, isCut);
        });
  }

  /// Where the files begin that are searched here.
  public LocalStart localStart() throws SQLException {
    return LocalStart.read(connection);
  }

  /// Whether there is a process instance with a key.
  public boolean hasInstance(long key) throws SQLException {
    try (PreparedStatement statement =
        connection.prepareStatement("SELECT 1 FROM process_instance WHERE id = ?")) {
      statement.setLong(1, key);
      try (ResultSet found = statement.executeQuery()) {
        return found.next();
      }
    }
  }

  /// Reads a page.
  ///
  /// @return whether it would have grown too large with all that it has room for
  private boolean page(Search search, Sql sql, List<Hit> hits) throws SQLException {
    Page page = search.page();
    boolean isCut;
    try (PreparedStatement statement = connection.prepareStatement(sql.text())) {
      sql.bindTo(statement);
      try (ResultSet found = statement.executeQuery()) {
        isCut = READER.page(search, found, hits);
      }
    }
    if (page.after() == null && page.before() != null) Collections.reverse(hits);
    return isCut;
  }

  /// Takes what was found, one after the other.
  @FunctionalInterface
  public interface Taker {
    void take(Hit hit) throws SQLException;
  }

  /// Gives all items with one of some keys whole, however many there are and however large.
  ///
  /// @param column that has the key
  public void each(Entity entity, String column, Collection<Long> keys, Taker taker)
      throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet found = statement.executeQuery(SearchSql.all(entity, column, keys))) {
      while (found.next()) taker.take(READER.hit(entity, true, found));
    }
  }

  private static Object value(Field field, ResultSet found, int column) throws SQLException {
    return switch (field.type()) {
      case TEXT, JSON -> found.getString(column);
      case TEXTS -> {
        String array = found.getString(column);
        yield array == null ? List.of() : JsonArray.texts(array.getBytes(UTF_8));
      }
      case CHOICE -> {
        int number = found.getInt(column);
        yield found.wasNull() ? null : field.choices().get(number);
      }
      case KEY, INTEGER, DATE -> {
        long number = found.getLong(column);
        yield found.wasNull() ? null : number;
      }
      case BOOLEAN -> {
        boolean flag = found.getBoolean(column);
        yield found.wasNull() ? null : flag;
      }
    };
  }

  /// @param hits the numbers of those that were counted, as JSON; `null` if they were not noted
  private record Counted(long total, String hits) {}

  /// Whether a condition looks into other tables, which is too dear to do again for the page.
  private static boolean relates(Condition condition) {
    return switch (condition) {
      case Condition.All(List<Condition> all) -> all.stream().anyMatch(Searcher::relates);
      case Condition.Any(List<Condition> any) -> any.stream().anyMatch(Searcher::relates);
      case Condition.Related _, Condition.Unrelated _ -> true;
      case Condition.Compare _ -> false;
    };
  }

  private Counted total(Search search) throws SQLException {
    // Rows of views are not found by their numbers.
    Sql sql =
        relates(search.condition()) && !Table.of(search.entity()).isView()
            ? SearchSql.totalWithHits(search, mostCounted + 1)
            : SearchSql.total(search, mostCounted + 1);
    try (PreparedStatement statement = connection.prepareStatement(sql.text())) {
      sql.bindTo(statement);
      try (ResultSet total = statement.executeQuery()) {
        return total.next()
            ? new Counted(total.getLong(1), total.getString(2))
            : new Counted(0, null);
      }
    }
  }

  /// Counts in groups.
  public List<Tally.Group> count(Tally tally) throws SQLException {
    Sql sql = SearchSql.count(tally);
    try (PreparedStatement statement = connection.prepareStatement(sql.text())) {
      sql.bindTo(statement);
      try (ResultSet found = statement.executeQuery()) {
        return READER.groups(tally, found);
      }
    }
  }
}
