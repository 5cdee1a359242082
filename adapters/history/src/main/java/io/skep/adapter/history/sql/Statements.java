package io.skep.adapter.history.sql;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/// JDBC shortcuts for writers and for queries with small results.
public final class Statements {
  private static final int LISTED_KEYS = 2_000;

  private Statements() {}

  @FunctionalInterface
  public interface Row {
    void take(ResultSet row) throws SQLException;
  }

  /// Runs a statement that has no parameters.
  public static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /// Returns the number in the first column of the first row, or 0 if there is none.
  public static long number(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet found = statement.executeQuery(sql)) {
      return found.next() ? found.getLong(1) : 0;
    }
  }

  /// Returns the numbers in the first column. Leaves out `NULL`.
  public static List<Long> numbers(Connection connection, String sql) throws SQLException {
    var numbers = new ArrayList<Long>();
    query(
        connection,
        sql,
        row -> {
          long number = row.getLong(1);
          if (!row.wasNull()) numbers.add(number);
        });
    return numbers;
  }

  @FunctionalInterface
  public interface Work {
    void run() throws SQLException;
  }

  /// Runs work in a transaction, and commits it or rolls it back. Uses the JDBC methods: after a
  /// plain `BEGIN`, the driver would try to begin its own transaction with each statement.
  public static void inTransaction(Connection connection, Work work) throws SQLException {
    connection.setAutoCommit(false);
    try {
      work.run();
      connection.commit();
    } catch (SQLException | RuntimeException e) {
      try {
        connection.rollback();
        connection.setAutoCommit(true);
      } catch (SQLException alreadyOver) {
        // On a full disk SQLite has ended the transaction by itself.
        e.addSuppressed(alreadyOver);
      }
      throw e;
    }
    connection.setAutoCommit(true);
  }

  /// Runs a query that has no parameters, and passes on each row.
  public static void query(Connection connection, String sql, Row each) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet found = statement.executeQuery(sql)) {
      while (found.next()) each.take(found);
    }
  }

  public static void query(Connection connection, Sql sql, Row each) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql.text())) {
      sql.bindTo(statement);
      try (ResultSet found = statement.executeQuery()) {
        while (found.next()) each.take(found);
      }
    }
  }

  public static void update(Connection connection, Sql sql) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql.text())) {
      sql.bindTo(statement);
      statement.executeUpdate();
    }
  }

  /// Splits keys into SQL lists that are short enough for one statement.
  public static List<String> lists(List<Long> keys) {
    var lists = new ArrayList<String>();
    for (int from = 0; from < keys.size(); from += LISTED_KEYS) {
      var list = new StringJoiner(",", "(", ")");
      for (long key : keys.subList(from, Math.min(keys.size(), from + LISTED_KEYS)))
        list.add(Long.toString(key));
      lists.add(list.toString());
    }
    return lists;
  }
}
