package io.skep.bootstrap.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.adapter.backup.PlantedBug;
import io.skep.bootstrap.backup.ModelCluster.Upload;
import io.skep.domain.engine.admin.erasure.ErasureRecord;
import io.skep.domain.protocol.BackupState.Gap;
import io.skep.gateway.backup.BackupStates;
import io.skep.gateway.backup.RestorePlanner;
import io.skep.gateway.backup.RestoreRequest;
import io.skep.gateway.backup.RestoredErasureChoice;
import io.skep.gateway.backup.StoreContents;
import io.skep.port.in.backup.BackupPlan;
import io.skep.port.out.backup.BackupSource.Erasure;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("backup")
class RestoredErasureChoiceTest {
  private static final BackupPlan PLAN = new BackupPlan(0, "", 0, null, Duration.ofSeconds(1));

  @TempDir Path directory;
  private World world;
  private ModelCluster original;

  @BeforeEach
  void start() throws IOException {
    world = new World(PlantedBug.NONE, directory);
    original = world.startEmpty(PLAN, 1, false);
    run();
  }

  private void run() throws IOException {
    for (int tick = 0; tick < 2; tick++) {
      world.time.pass(5_000);
      for (ModelCluster cluster : world.running()) {
        cluster.look();
        cluster.upload(Upload.COMPLETES, 1);
        cluster.work(1, 1);
        cluster.ship();
      }
    }
  }

  private static RestoreRequest latestOf(ModelCluster cluster, String... skipped) {
    return new RestoreRequest(cluster.id, null, null, null, List.of(skipped), false);
  }

  private ModelCluster restore(RestoreRequest request) throws IOException {
    ModelCluster cluster = world.startRestored(PLAN, Restored.of(world, request), false);
    run();
    return cluster;
  }

  /// @return the name of the erasure
  private String erase(ModelCluster cluster) throws IOException {
    var erased = new ErasureRecord(List.of(), List.of(), List.of(), List.of("a document"));
    cluster.backups().recordErasure(erased).toCompletableFuture().join();
    run();
    return world.store.erasures().records().getLast().name();
  }

  private RestoredErasureChoice choice(RestoreRequest request) throws IOException {
    var logs = world.store.logs();
    var planner = new RestorePlanner(StoreContents.read(world.store, logs, null), logs);
    List<Erasure> all = world.store.erasures().records();
    return RestoredErasureChoice.of(
        all, request, planner.plan(request).cluster(), planner.lineages());
  }

  private static List<String> names(List<Erasure> erasures) {
    return erasures.stream().map(Erasure::name).toList();
  }

  @Test
  void shouldNotApplyTheErasuresOfATestCopyOrAnUnrelatedCluster() throws IOException {
    // given
    ModelCluster copy = restore(latestOf(original));
    String ofCopy = erase(copy);
    String ofUnrelated = erase(world.startEmpty(PLAN, 1, false));
    String own = erase(original);

    // when
    RestoredErasureChoice choice = choice(latestOf(original));

    // then: the copy has the original's data, so the original's erasure concerns it
    assertEquals(List.of(own), names(choice.applied()));
    assertEquals(List.of(ofCopy, ofUnrelated), names(choice.foreign()));
    assertEquals(List.of(ofCopy, own), names(choice(latestOf(copy)).applied()));
  }

  @Test
  void shouldApplyTheErasuresOfASuccessorThatWasReplaced() throws IOException {
    // given
    original.stop();
    ModelCluster successor = restore(latestOf(original));
    String erasure = erase(successor);
    successor.stop();

    // when
    ModelCluster next = restore(latestOf(original));

    // then
    assertEquals(List.of(erasure), names(choice(latestOf(original)).applied()));
    assertEquals(List.of(erasure), names(choice(latestOf(next)).applied()));
  }

  @Test
  void shouldIgnoreTheTestCopyOfASuccessor() throws IOException {
    // given
    original.stop();
    ModelCluster successor = restore(latestOf(original));
    String ofCopy = erase(restore(latestOf(successor)));
    String ofSuccessor = erase(successor);

    // when
    RestoredErasureChoice choice = choice(latestOf(original));

    // then
    assertEquals(List.of(ofSuccessor), names(choice.applied()));
    assertEquals(List.of(ofCopy), names(choice.foreign()));
    var logs = world.store.logs();
    var state = BackupStates.of(StoreContents.read(world.store, logs, null), logs, null);
    long fromMs = state.ranges().getFirst().toMs();
    long toMs = state.ranges().get(1).fromMs();
    assertEquals(List.of(new Gap(fromMs, toMs)), state.gaps());
  }

  @Test
  void shouldKeepAnErasureSkippedInLaterRestores() throws IOException {
    // given
    long beforeMs = world.time.nowMs();
    run();
    String mistaken = erase(original);
    String wanted = erase(original);
    original.stop();
    assertEquals(List.of(mistaken), names(choice(latestOf(original, mistaken)).skipped()));

    // when
    ModelCluster child = restore(latestOf(original, mistaken).until(beforeMs));
    child.stop();
    ModelCluster grandchild = restore(latestOf(child));

    // then
    for (ModelCluster cluster : List.of(child, grandchild)) {
      RestoredErasureChoice choice = choice(latestOf(cluster));
      assertEquals(List.of(mistaken), names(choice.skippedBefore()));
      assertEquals(List.of(wanted), names(choice.applied()));
    }
    assertEquals(List.of(mistaken, wanted), names(choice(latestOf(original)).applied()));
  }
}
