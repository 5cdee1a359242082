package io.skep.adapter.history.sql;

import static io.skep.domain.view.ProcessInstanceFields.END_DATE;
import static io.skep.domain.view.ProcessInstanceFields.START_DATE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.adapter.history.store.Database;
import io.skep.domain.search.Bins.OfDuration;
import io.skep.domain.search.ExpectedBins;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Random searches have short durations only; this goes to both sides of each bound.
public class BinSqlTest {
  private static final long START_MS = 1_800_000_000_000L;

  @Test
  void shouldHaveTheBinsOfTheDomain(@TempDir Path directory) throws Exception {
    try (Connection connection = new Database(directory.resolve("1.db")).openForWriting()) {
      check(connection);
    }
  }

  public static void check(Connection connection) throws SQLException {
    String bin = BinSql.of(new OfDuration(START_DATE, END_DATE), field -> field.name());
    String dates = "SELECT CAST(? AS bigint) AS startDate, CAST(? AS bigint) AS endDate";
    try (PreparedStatement statement =
        connection.prepareStatement("SELECT " + bin + " FROM (" + dates + ") t")) {
      statement.setLong(1, START_MS);
      for (OfDuration.Range range : OfDuration.RANGES) {
        long bound = range.belowMs();
        for (long ms : List.of(-bound, bound - 1, bound, bound + bound / 7)) {
          statement.setLong(2, START_MS + ms);
          try (ResultSet found = statement.executeQuery()) {
            found.next();
            assertEquals(ExpectedBins.floor(ms), found.getLong(1), ms + " ms");
          }
        }
      }
    }
  }
}
