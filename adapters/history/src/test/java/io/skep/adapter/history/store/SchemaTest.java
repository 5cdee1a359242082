package io.skep.adapter.history.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SchemaTest {
  /// Position 0 makes the caller rebuild the missing rows.
  @ParameterizedTest
  @CsvSource({Schema.VERSION + ", 17", "99, 0"})
  void shouldResetThePositionOfAnIndexOfAnotherVersion(int version, long position)
      throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite::memory:");
        Statement statement = connection.createStatement()) {
      // given
      Schema.prepare(connection);
      statement.execute("UPDATE progress SET position = 17 WHERE id = 1");
      statement.execute("PRAGMA user_version = " + version);

      // when
      Schema.prepare(connection);

      // then
      try (ResultSet found = statement.executeQuery("SELECT position FROM progress WHERE id = 1")) {
        assertEquals(position, found.getLong(1));
      }
    }
  }
}
