package io.skep.adapter.export;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.export.TestExporter.Script;
import io.skep.domain.engine.admin.export.ExportCommand.AcknowledgeRecords;
import io.skep.domain.engine.admin.export.ExportCommand.SwitchExporting;
import io.skep.domain.engine.admin.export.ExportPhase;
import io.skep.domain.engine.process.variable.VariableEvent.VariableCreated;
import io.skep.domain.json.JsonObject;
import io.skep.harness.BitFlips;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A replica that was sent a snapshot has no records from before it.
@Timeout(180)
class MissingRecordsTest {
  @TempDir Path directory;

  private final String id = UUID.randomUUID().toString();
  private final Script script = TestExporter.script(id);

  private static VariableCreated variable(String name) {
    var document = JsonObject.of(List.of(name), List.of("\"some text\"".getBytes(UTF_8)));
    return new VariableCreated(41, 42, 40, document, 0);
  }

  private static void bring(Replicas replicas, int count) {
    for (int i = 0; i < count; i++) replicas.bring(variable("v"));
  }

  @Test
  void shouldGiveTheNextLeaderWhatItMissedAndExportersDoNotHave() {
    // given: the exporter fails after position 5
    script.behaviour =
        (record, controller) -> {
          if (record.getPosition() > 5) throw new IllegalStateException("away");
          controller.updateLastExportedRecordPosition(record.getPosition());
        };
    try (var replicas = new Replicas(directory, 3, TestExporter.settings(id))) {
      replicas.lead(0);
      bring(replicas, 8);
      replicas.away(1, true);
      bring(replicas, 300);
      replicas.away(1, false);
      bring(replicas, 10);
      replicas.acceptAcknowledgements();
      Patience.await("five records", () -> script.given.size() == 5);
      script.given.clear();

      // when: the former leader gives nothing more
      replicas.lead(1);
      Patience.await("the former leader to stop", () -> script.calls.contains("close"));
      script.behaviour = (_, _) -> {};

      // then
      Patience.await("the last", () -> script.positions().contains(318L));
      List<Long> positions = script.positions();
      assertTrue(positions.getFirst() <= 6, "begins at " + positions.getFirst());
      assertEquals(replicas.exported(positions.getFirst(), positions.getLast()), positions);
    }
  }

  @Test
  void shouldRepairADamagedFileFromAnotherReplica() throws IOException {
    try (var replicas = new Replicas(directory, 3, TestExporter.settings(id))) {
      // given: the records are in the files, and broker 1 has not read them
      script.behaviour =
          (_, _) -> {
            throw new IllegalStateException("away");
          };
      replicas.lead(0);
      bring(replicas, 300);
      replicas.of(1).persist(1, 300);
      Path file = directory.resolve("broker-1/1/0000000000000000001.records");
      BitFlips.at(file, Files.size(file) / 2, 0);

      // when
      replicas.lead(1);
      Patience.await("the former leader to stop", () -> script.calls.contains("close"));
      script.behaviour = (_, _) -> {};
      bring(replicas, 10);

      // then
      Patience.await("the last", () -> script.positions().contains(310L));
      assertEquals(replicas.exported(1, 310), script.positions());
      replicas.of(1).copy(1, 310, Files.createDirectory(directory.resolve("copy")));
    }
  }

  @Test
  void shouldFetchWhatASnapshotHasJumpedOverThoughNothingHasHappenedSince() {
    // given: the exporter fails for every record
    script.behaviour =
        (_, _) -> {
          throw new IllegalStateException("away");
        };
    try (var replicas = new Replicas(directory, 2, TestExporter.settings(id))) {
      bring(replicas, 3);
      replicas.away(1, true);
      bring(replicas, 5);
      replicas.away(1, false);
      Patience.await("the first leader to begin", () -> script.calls.contains("open"));

      // when
      replicas.of(1).restored(1, 8);
      replicas.lead(1);
      Patience.await("the former leader to stop", () -> script.calls.contains("close"));
      script.behaviour = (_, _) -> {};

      // then
      Patience.await("the last", () -> script.positions().contains(8L));
      assertEquals(replicas.exported(1, 8), script.positions().stream().distinct().toList());
    }
  }

  /// The last one before the gap is nothing that exporters are given.
  @Test
  void shouldKeepOverAStartWhatHasComeIntoAGap() {
    // given: the exporter fails for every record
    script.behaviour =
        (_, _) -> {
          throw new IllegalStateException("away");
        };
    try (var replicas = new Replicas(directory, 2, TestExporter.settings(id))) {
      bring(replicas, 3);
      replicas.bring(new AcknowledgeRecords(List.of()));
      replicas.away(1, true);
      bring(replicas, 5);
      replicas.away(1, false);
      bring(replicas, 2);
      var other = replicas.of(1).partitions().iterator().next();
      Patience.await("what is missing", () -> hasFileOfGap() && !other.missing.isFetching());
    }

    // when: the other one has lost all
    script.behaviour = (_, _) -> {};
    try (var replicas = new Replicas(directory, 2, TestExporter.settings(id))) {
      replicas.away(0, true);
      replicas.runAgainFrom(11);
      bring(replicas, 1);
      replicas.lead(1);

      // then
      Patience.await("the last", () -> script.positions().contains(12L));
      assertEquals(
          List.of(1L, 2L, 3L, 5L, 6L, 7L, 8L, 9L, 10L, 11L, 12L),
          script.positions().stream().distinct().toList());
    }
  }

  /// Which begins with the fifth record.
  private boolean hasFileOfGap() {
    return Files.exists(directory.resolve("broker-1/1/%019d.records".formatted(5)));
  }

  @Test
  void shouldKnowOfWhatWasSwitchedMeanwhile() {
    // given
    try (var replicas = new Replicas(directory, 2, TestExporter.settings(id))) {
      replicas.lead(0);
      bring(replicas, 3);
      replicas.away(1, true);
      replicas.bring(new SwitchExporting(id, ExportPhase.DISABLED));
      bring(replicas, 3);

      // when
      replicas.away(1, false);
      bring(replicas, 1);

      // then
      Patience.await(
          "the other to know",
          () ->
              replicas.of(1).partitions().iterator().next().exporters.phase(id)
                  == ExportPhase.DISABLED);
    }
  }

  @Test
  void shouldSkipMissingRecordsThatNoReplicaHas() {
    // given: the other broker was away as well
    try (var replicas = new Replicas(directory, 2, TestExporter.settings(id))) {
      bring(replicas, 3);
      replicas.away(0, true);
      replicas.away(1, true);
      bring(replicas, 3);
      replicas.away(0, false);
      replicas.away(1, false);
      bring(replicas, 3);

      // when
      replicas.lead(1);

      // then
      Patience.await("the last", () -> script.positions().contains(9L));
      assertEquals(
          List.of(1L, 2L, 3L, 7L, 8L, 9L), script.positions().stream().distinct().toList());
    }
  }
}
