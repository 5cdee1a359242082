package io.skep.adapter.rest.admin;

import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.http.TestClient;
import io.skep.domain.engine.State;
import io.skep.domain.engine.admin.erasure.ErasureRecord;
import io.skep.domain.engine.admin.export.ExportPhase;
import io.skep.domain.protocol.BackupState;
import io.skep.port.in.admin.ClusterExporting;
import io.skep.port.in.backup.Backups;
import java.util.EnumSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/// Backups and exporting on the REST port.
class AdminRoutesTest {
  private final RouteTable table = new RouteTable();
  private final Set<ExportPhase> phases = EnumSet.noneOf(ExportPhase.class);

  AdminRoutesTest() {
    new BackupRoutes(new MemoryBackups()).addTo(table);
    new ExportingRoutes(
            new ClusterExporting() {
              @Override
              public CompletionStage<Set<ExportPhase>> phases() {
                return completedStage(phases);
              }

              @Override
              public CompletionStage<Void> switchTo(ExportPhase phase) {
                phases.clear();
                phases.add(phase);
                return completedStage(null);
              }
            })
        .addTo(table);
  }

  private static final class MemoryBackups implements Backups {
    private final NavigableMap<Long, BackupReport> all = new TreeMap<>();

    @Override
    public boolean isOpen() {
      return true;
    }

    @Override
    public CompletionStage<Long> lastCompletedMs() {
      return completedStage(0L);
    }

    @Override
    public CompletionStage<Void> take(long id) {
      if (all.ceilingKey(id) != null)
        return failedStage(new BackupException(Reason.ID_TAKEN, "taken"));
      all.put(
          id,
          new BackupReport(
              id, State.IN_PROGRESS, "", List.of(new PartitionReport(1, State.IN_PROGRESS, null))));
      return completedStage(null);
    }

    @Override
    public CompletionStage<Long> takeNext() {
      long id = all.isEmpty() ? 1 : all.lastKey() + 1;
      return take(id).thenApply(_ -> id);
    }

    @Override
    public CompletionStage<BackupState> state() {
      var parts = List.of(new BackupState.Checkpoint(1, 7, true, 99, 1_000));
      var ranges = List.of(new BackupState.Range(1_000, 3_000, parts, parts, "b"));
      var gaps = List.of(new BackupState.Gap(0, 1_000));
      return completedStage(
          new BackupState(
              parts,
              parts,
              ranges,
              gaps,
              List.of(7L),
              List.of(new BackupState.Cluster("b", "a", 3, 1, 0, true, false))));
    }

    @Override
    public CompletionStage<List<BackupReport>> all() {
      return completedStage(List.copyOf(all.values()));
    }

    @Override
    public CompletionStage<BackupReport> find(long id) {
      return all.containsKey(id)
          ? completedStage(all.get(id))
          : failedStage(new BackupException(Reason.NOT_FOUND, "none"));
    }

    @Override
    public CompletionStage<BackupReport> check(long id) {
      return find(id);
    }

    @Override
    public CompletionStage<Void> recordErasure(ErasureRecord erasure) {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Void> delete(long id) {
      all.remove(id);
      return completedStage(null);
    }
  }

  private String ask(String call, String body) {
    return TestClient.send(table, call, body.replace('\'', '"')).answer().replace('"', '\'');
  }

  private void assertBegins(String start, String call) {
    String answer = ask(call, "");
    assertTrue(answer.startsWith(start), answer);
  }

  @Test
  void shouldChooseTheIdOfABackupAndListRanges() {
    assertBegins("202 {'backupId':1}", "POST /v2/backups/runtime");
    assertEquals("202 {'backupId':2}", ask("POST /v2/backups/runtime", "{}"));
    assertBegins(
        "200 {'checkpointStates':[{'partitionId':1,'checkpointId':7,'checkpointType':'SCHEDULED_BACKUP',",
        "GET /v2/backups/runtime/state");
  }

  @Test
  void shouldTakeListAndDeleteBackups() {
    assertEquals("202 {'backupId':17}", ask("POST /v2/backups/runtime", "{'backupId':17}"));
    assertEquals(
        "202 {'physicalTenants':[{'physicalTenantId':'default','backupId':20,'outcome':'TRIGGERED','reason':null}]}",
        ask("POST /cluster/v2/backups/runtime", "{'backupId':20}"));
    assertTrue(ask("POST /v2/backups/runtime", "{'backupId':18}").startsWith("409"));

    assertBegins(
        "200 [{'backupId':20,'state':'IN_PROGRESS','failureReason':null,'details':[{",
        "GET /v2/backups/runtime");
    assertBegins("200 [{'backupId':17,", "GET /v2/backups/runtime?prefix=1*");
    assertBegins(
        "200 {'backupId':17,'state':'IN_PROGRESS','failureReason':null,'physicalTenants':[{",
        "GET /cluster/v2/backups/runtime/17");

    assertBegins("204", "DELETE /v2/backups/runtime/17");
    assertBegins("404", "GET /v2/backups/runtime/17");
  }

  @Test
  void shouldRefuseWhatItCannotMean() {
    assertTrue(ask("POST /v2/backups/runtime", "{'backupid':1}").startsWith("400"));
    assertBegins("400", "GET /v2/backups/runtime?prefix=1");
    assertBegins("400", "POST /v2/exporting/pause?soft=yes");
    assertBegins("404", "DELETE /cluster/v2/backups/runtime/17?physicalTenantId=eu");
  }

  @Test
  void shouldReportWhetherExportersArePaused() {
    assertBegins("200 {'status':'EXPORTING'}", "GET /v2/exporting");
    assertBegins("204", "POST /v2/exporting/pause?soft=true");
    assertBegins("200 {'status':'SOFT_PAUSED'}", "GET /cluster/v2/exporting");
    assertBegins("204", "POST /cluster/v2/exporting/pause");
    assertBegins("200 {'status':'PAUSED'}", "GET /v2/exporting");
    phases.add(ExportPhase.EXPORTING);
    assertBegins("200 {'status':'MIXED'}", "GET /v2/exporting");
    assertBegins("204", "POST /v2/exporting/resume");
    assertEquals(Set.of(ExportPhase.EXPORTING), phases);
  }
}
