package io.skep.adapter.export.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.camunda.zeebe.exporter.api.context.Configuration;
import io.camunda.zeebe.exporter.api.context.Context;
import io.camunda.zeebe.exporter.api.context.Controller;
import io.camunda.zeebe.protocol.record.Record;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JsonLinesSyncTest {
  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private Path file;
  private JsonLinesExporter exporter;
  private long acknowledged;
  private long syncedBytes;
  private boolean isSyncFailing;

  /// An object whose methods answer by their names.
  private static <T> T fake(Class<T> type, Map<String, Function<Object[], Object>> methods) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, arguments) -> methods.get(method.getName()).apply(arguments)));
  }

  @BeforeEach
  void open(@TempDir Path directory) {
    file = directory.resolve("records.jsonl");
    exporter =
        new JsonLinesExporter(
            channel -> {
              if (isSyncFailing) throw new IOException("Input/output error");
              syncedBytes = channel.size();
            });
    var configuration =
        fake(Configuration.class, Map.of("getArguments", _ -> Map.of("file", file)));
    exporter.configure(fake(Context.class, Map.of("getConfiguration", _ -> configuration)));
    exporter.open(
        fake(
            Controller.class,
            Map.of(
                "updateLastExportedRecordPosition",
                arguments -> acknowledged = (long) arguments[0],
                "scheduleCancellableTask",
                arguments -> {
                  tasks.add((Runnable) arguments[1]);
                  return null;
                })));
  }

  @AfterEach
  void close() {
    exporter.close();
  }

  private void export(long position, String line) {
    exporter.export(fake(Record.class, Map.of("getPosition", _ -> position, "toJson", _ -> line)));
  }

  @Test
  void shouldAcknowledgeALineOnlyAfterItsSync() throws IOException {
    // given
    export(7, "{}");

    // when it is written
    tasks.remove().run();

    // then
    assertEquals(List.of("{}"), Files.readAllLines(file));
    assertEquals(0, acknowledged);

    // when it is synced
    tasks.remove().run();

    // then
    assertEquals(3, syncedBytes);
    assertEquals(7, acknowledged);
  }

  @Test
  void shouldWriteLinesAgainAfterAFailedSync() throws IOException {
    // given
    export(7, "{}");
    tasks.remove().run();
    isSyncFailing = true;
    assertThrows(UncheckedIOException.class, tasks.remove()::run);
    assertEquals(0, acknowledged);

    // when
    isSyncFailing = false;
    tasks.remove().run();

    // then
    assertEquals(List.of("{}", "{}"), Files.readAllLines(file));
    assertEquals(7, acknowledged);
  }

  @Test
  void shouldNeverAcknowledgeMoreThanIsSyncedWhileRecordsKeepComing() {
    String line = "x".repeat(999);
    for (int position = 1; position <= 10_000; position++) {
      export(position, line);
      assertEquals(syncedBytes / 1_000, acknowledged);
    }
    assertEquals(3, acknowledged / 3_000);
  }
}
