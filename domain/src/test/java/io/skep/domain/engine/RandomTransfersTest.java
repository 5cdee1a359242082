package io.skep.domain.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import io.skep.domain.engine.Answer.InstanceImported;
import io.skep.domain.engine.operation.transfer.Export;
import io.skep.domain.engine.operation.transfer.Finding;
import io.skep.domain.engine.operation.transfer.ImportOptions;
import io.skep.domain.engine.operation.transfer.ImportStatus;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Exports of random processes under random clients, imported as they are and with changes.
/// `-Dseed=` repeats a run that failed, `-Dseeds=` tries more of them.
///
/// What is checked after every step is in [EngineFixture].
class RandomTransfersTest {
  private static final int SEEDS = Integer.getInteger("seeds", 15);
  private static final int STEPS = 50;
  private static final int EXPORTS = 6;
  private static final int MUTANTS = 30;
  private static final Duration JOB_DEADLINES = Duration.ofHours(1);
  private static final List<String> IDS = List.of("one", OpenProfile.CALLED);
  private static final ImportOptions AGAIN =
      new ImportOptions(ImportOptions.Suspension.AS_WRITTEN, true, false);

  @Test
  void shouldImportEachExportedInstanceUnchanged() {
    Seeds.of(
        SEEDS,
        random -> {
          // given
          long models = random.nextLong();
          Partitions target = cluster(random.nextInt(1, 4), models);
          // An import moves starts that lie in its future.
          for (int id = 1; id <= target.count(); id++)
            target.get(id).setClock(EngineFixture.START_MS + Duration.ofDays(1_000).toMillis());
          for (Export export : exports(models, random)) {
            try {
              // when
              InstanceImported result = Transfers.install(target, export.instance(), AGAIN);

              // then
              assertEquals(List.of(), result.faults());
              assertEquals(ImportStatus.IMPORTED, result.status());
              long key = result.processInstanceKey();
              if (export.instance().indexOf("steps") < 0)
                assertEquals(
                    Transfers.withoutKeys(export),
                    Transfers.withoutKeys(Transfers.export(target.ofKey(key).state(), key)));
              end(target, key, random);
            } catch (AssertionError e) {
              throw new AssertionError(e.getMessage() + "\nwith " + export.instance(), e);
            }
          }
          assertNothingLeft(target);
        });
  }

  @Test
  @Tag("slow")
  void shouldRefuseAMutatedInstanceWithAPathOrRunItWithoutAFault() {
    Seeds.of(
        SEEDS,
        random -> {
          // given
          long models = random.nextLong();
          Partitions target = cluster(1, models);
          List<Export> exports = exports(models, random);
          List<String> elementIds = elementIds(target.get(1).state());
          for (int i = 0; i < MUTANTS && !exports.isEmpty(); i++) {
            JsonObject original = exports.get(random.nextInt(exports.size())).instance();
            JsonObject changed = new Mutations(original, elementIds, random).changed("m" + i);
            try {
              refuseOrRun(changed, target, random);
            } catch (AssertionError | RuntimeException e) {
              throw new AssertionError(e.getMessage() + "\nwith " + changed, e);
            }
          }
          assertNothingLeft(target);
        });
  }

  private static void refuseOrRun(JsonObject changed, Partitions target, SplittableRandom random) {
    // when
    long before = target.get(1).digest();
    InstanceImported result = Transfers.install(target, changed, AGAIN);

    // then
    if (result.status() == ImportStatus.IMPORTED) {
      end(target, result.processInstanceKey(), random);
      return;
    }
    assertEquals(ImportStatus.REFUSED, result.status());
    assertEquals(before, target.get(1).digest(), "nothing is installed");
    assertFalse(result.faults().isEmpty());
    for (Finding fault : result.faults())
      assertTrue(
          fault.path().startsWith("$") && fault.message().startsWith("Expected"), fault::toString);
  }

  private static Partitions cluster(int partitionCount, long models) {
    var partitions = new Partitions(partitionCount);
    for (String id : IDS)
      for (int version = 1; version <= 2; version++)
        partitions.deploy(ModelGenerator.open(id, new SplittableRandom(models + id.length())));
    return partitions;
  }

  private static List<String> elementIds(State state) {
    return IDS.stream()
        .flatMap(
            id -> state.processes().latest(id, EngineFixture.TENANT).model().elements().stream())
        .map(element -> element.id())
        .toList();
  }

  /// Of instances in whatever state a random client has left them.
  private static List<Export> exports(long models, SplittableRandom random) {
    Partitions source = cluster(1, models);
    if (random.nextBoolean()) source.get(1).limitFollowUps(1 + random.nextInt(20));
    var client = new RandomClient(random, source, 1, IDS);
    client.changesInstances();
    Set<String> seen = new LinkedHashSet<>();
    var all = new ArrayList<Export>();
    for (int step = 0; step < STEPS; step++) {
      if (random.nextInt(20) == 0) client.workOff();
      else client.step();
      State state = source.get(1).state();
      for (long key : state.elements().sortedKeys()) {
        ElementInstance element = state.elements().get(key);
        if (element.aroundKey() != 0) continue;
        Export export = Transfers.export(state, key);
        if (export.refusal() != null)
          assertEquals(Rejection.Reason.INVALID_STATE, export.refusal().reason());
        else if (seen.add(export.instance().toString())) all.add(export);
      }
    }
    while (all.size() > EXPORTS) all.remove(random.nextInt(all.size()));
    return all;
  }

  /// Works on an instance for a while, and cancels what is left of it.
  private static void end(Partitions target, long key, SplittableRandom random) {
    var clients = new ArrayList<RandomClient>();
    for (int id = 1; id <= target.count(); id++) {
      clients.add(new RandomClient(random, target, id, IDS));
      target
          .get(id)
          .onStep(
              step -> {
                if (step.fault() != null)
                  throw new AssertionError("a fault: " + step.fault(), step.fault());
              });
    }
    target.settle();
    if (random.nextBoolean()) clients.forEach(RandomClient::resumeAll);
    for (int round = random.nextInt(3); round > 0 && target.ofKey(key).isRunning(key); round--)
      clients.forEach(RandomClient::workOff);
    for (int round = 0; round < 5 && !isIdle(target); round++) {
      clients.forEach(RandomClient::cancelAll);
      target.settle();
      // A listener's job that a worker of the source holds is handed out again after its deadline.
      if (round == 1 && !isIdle(target))
        for (int id = 1; id <= target.count(); id++) target.get(id).pass(JOB_DEADLINES);
    }
    assertFalse(target.ofKey(key).isRunning(key), "it can be canceled");
  }

  private static boolean isIdle(Partitions target) {
    for (int id = 1; id <= target.count(); id++)
      if (target.get(id).state().elements().size() > 0) return false;
    return true;
  }

  private static void assertNothingLeft(Partitions target) {
    for (int id = 1; id <= target.count(); id++)
      assertEquals(
          0, target.get(id).state().jobs().size() + target.get(id).state().startLocks().size());
  }
}
