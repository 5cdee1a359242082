package io.skep.adapter.history.postgres;

import io.skep.adapter.history.sql.Sql;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/// Runs the statements of writers, whose results are small.
final class Statements {
  private Statements() {}

  @FunctionalInterface
  interface Row {
    void take(ResultSet row) throws SQLException;
  }

  static void query(Connection connection, Sql sql, Row each) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql.text())) {
      sql.bindTo(statement);
      try (ResultSet found = statement.executeQuery()) {
        while (found.next()) each.take(found);
      }
    }
  }

  static void update(Connection connection, Sql sql) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql.text())) {
      sql.bindTo(statement);
      statement.executeUpdate();
    }
  }
}
