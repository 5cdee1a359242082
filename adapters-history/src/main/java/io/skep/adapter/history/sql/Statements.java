package io.skep.adapter.history.sql;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/// Runs the statements of writers, whose results are small.
public final class Statements {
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
}
