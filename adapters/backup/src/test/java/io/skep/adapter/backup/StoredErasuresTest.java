package io.skep.adapter.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.admin.erasure.ErasureRecord;
import io.skep.domain.engine.admin.erasure.ErasureRecord.Item;
import io.skep.port.out.backup.PendingErasures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredErasuresTest {
  private static final ErasureRecord ERASED =
      new ErasureRecord(
          List.of(new Item(2251799813685251L, 10)),
          List.of(new Item(2, 20)),
          List.of(new Item(3, 30)),
          List.of("1-00000000000000ff"));

  /// As release 0.4 writes it.
  private static final String FORMAT_1 =
      """
      {"format": 1, "erasedAtMs": 1000, "erased": {
        "instances": [{"key": 2251799813685251, "timeMs": 10}], "decisions": [{"key": 2, "timeMs": 20}],
        "messages": [{"key": 3, "timeMs": 30}], "documentNames": ["1-00000000000000ff"]}}
      """;

  @TempDir Path store;
  @TempDir Path data;

  @Test
  void shouldRestoreTheIntactRecordsAndReportTheOthers() throws IOException {
    // given
    var erasures = new StoredErasures(new DirectoryStore(store));
    erasures.write(ERASED, "", Instant.ofEpochMilli(1_000));
    Files.writeString(store.resolve("erasures/old.json"), FORMAT_1);
    Files.writeString(store.resolve("erasures/cut.json"), FORMAT_1.substring(0, 50));
    Files.writeString(store.resolve("erasures/empty.json"), "{\"format\": 1}");
    var pending = new PendingErasureFiles(data);

    // when
    var fetched = erasures.fetch(data.resolve(PendingErasures.DIRECTORY), Set.of());

    // then
    assertEquals(List.of(ERASED, ERASED), pending.read());
    assertEquals(2, fetched.problems().size());
    assertTrue(fetched.problems().toString().contains("cut.json"));
    pending.markBegun();
    assertTrue(new PendingErasureFiles(data).haveBegun());
    pending.delete();
    assertFalse(pending.exist());
  }

  @Test
  void shouldLeaveNothingPendingWithoutRecords() throws IOException {
    new StoredErasures(new DirectoryStore(store))
        .fetch(data.resolve(PendingErasures.DIRECTORY), Set.of());

    assertFalse(new PendingErasureFiles(data).exist());
  }
}
