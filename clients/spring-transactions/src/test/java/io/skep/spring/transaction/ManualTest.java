package io.skep.spring.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.spring.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;

/// The SQL of the manual fits the library. [ManualIT] runs its Java.
class ManualTest {
  private static final Path PAGE = Path.of("../../docs/develop/transactions.md");

  @Test
  void shouldPrintTheTablesThatTheLibraryCreates() throws IOException {
    String created = String.join(";", Schema.statements("PostgreSQL")) + ";";

    assertEquals(created.replaceAll("\\s", ""), blocks("sql").get(1).replaceAll("\\s", ""));
  }

  @Test
  void shouldRetryARejectedCommandWithThePrintedStatements() throws IOException {
    // given
    var jdbc = new JdbcTemplate(TestDatabase.create());
    jdbc.execute(blocks("sql").get(1));
    jdbc.update(
        "insert into skep_outbox (command_id, kind, http_method, http_path, payload, status, attempts, key_round, waits, created_ms, due_ms, unanswered_ms, finished_ms) values ('7', '', '', '', '', 'REJECTED', 0, 0, 0, 0, 0, 0, 0)");
    List<String> statements = blocks("sql").get(0).lines().toList();
    assertEquals(1, jdbc.queryForList(statements.get(0)).size());

    // when
    jdbc.update(statements.get(1).replace("...", "7"));

    // then
    assertEquals(List.of(), jdbc.queryForList(statements.get(0)));
  }

  static List<String> blocks(String language) throws IOException {
    return Pattern.compile("(?ms)^```" + language + "\n(.*?)^```$")
        .matcher(Files.readString(PAGE))
        .results()
        .map(block -> block.group(1))
        .toList();
  }
}
