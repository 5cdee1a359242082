package io.skep.spring.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.spring.TestDatabase;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;

/// The examples of the manual fit the library.
class ManualTest {
  private static final Path PAGE = Path.of("../../docs/develop/transactions.md");

  /// The application's own classes, around the fragments.
  private static final String APPLICATION =
      """
      import io.camunda.client.annotation.*;
      import io.skep.spring.transaction.*;
      import java.util.Map;
      import org.springframework.beans.factory.annotation.Autowired;
      import org.springframework.transaction.annotation.Transactional;

      class Shop {
        interface Order { int amount(); String number(); void setProcessId(String id); }
        record Payment(String orderNumber) {}
        interface Repository<T> { void save(T entity); }
        Repository<Order> orders;
        Repository<Payment> payments;
        FRAGMENTS
      }
      """;

  @Test
  void shouldCompileTheJavaExamples(@TempDir Path folder) throws IOException {
    // given
    List<String> fragments = blocks("java");
    assertEquals(2, fragments.size());
    Path source =
        Files.writeString(
            folder.resolve("Shop.java"),
            APPLICATION.replace("FRAGMENTS", String.join("", fragments)));
    var errors = new ByteArrayOutputStream();

    // when
    int code =
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, errors, "-proc:none", source.toString());

    // then
    assertEquals(0, code, errors.toString(StandardCharsets.UTF_8));
  }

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

  private static List<String> blocks(String language) throws IOException {
    return Pattern.compile("(?ms)^```" + language + "\n(.*?)^```$")
        .matcher(Files.readString(PAGE))
        .results()
        .map(block -> block.group(1))
        .toList();
  }
}
