package io.skep.domain.engine.process.job.quota;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.process.job.quota.LimitedCluster.TYPE;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.JobEvent;
import io.skep.domain.engine.process.job.type.JobLimit;
import io.skep.domain.engine.process.job.type.JobTypeCommand.PauseJobType;
import io.skep.domain.engine.process.job.type.JobWaits;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// Limits and pauses change while mail is late by any time. `-Dseeds=` tries more.
class RandomLimitsTest {
  private SplittableRandom random;
  private LimitedCluster cluster;
  private JobLimit limit;
  private final Map<Long, ActivatedJob> active = new LinkedHashMap<>();

  /// The partitions that a worker would poll: not found empty since they last announced jobs.
  private final Set<Integer> worthAsking = new TreeSet<>();

  @Test
  void shouldNeverExceedALimitAndFillItOnceMailFlows() {
    long first = Seeds.first();
    for (long seed = first; seed < first + Integer.getInteger("seeds", 6); seed++) {
      try {
        run(seed);
      } catch (RuntimeException | AssertionError e) {
        throw new AssertionError(
            "%s under %s: repeat with -DfirstSeed=%d".formatted(e.getMessage(), limit, seed), e);
      }
    }
  }

  private void run(long seed) {
    random = new SplittableRandom(seed);
    cluster = new LimitedCluster();
    active.clear();
    worthAsking.clear();
    for (int id = 1; id <= 3; id++) follow(id);
    for (int round = 0; round < 2; round++) {
      changeLimit();
      for (int i = 0; i < 60; i++) act();
      cluster.set(new PauseJobType(TENANT, TYPE, false));
      for (int i = 0; i < 16; i++) {
        cluster.pass(250);
        for (int id : List.copyOf(worthAsking)) ask(id);
      }
      assertNoRoomIsLeft();
    }
  }

  private void follow(int id) {
    cluster
        .get(id)
        .onStep(
            step -> {
              assertNull(step.fault());
              if (!step.availableJobTypes().isEmpty()) worthAsking.add(id);
              for (Event event : step.events())
                if (event instanceof JobEvent && !(event instanceof JobEvent.JobActivated))
                  active.remove(event.key());
            });
  }

  /// It holds from when all partitions know it.
  private void changeLimit() {
    boolean isKeyed = random.nextBoolean();
    int perKey = isKeyed ? random.nextInt(3) : 0;
    limit =
        new JobLimit(
            random.nextInt(perKey > 0 ? 0 : 1, 6), 0, 1_000, isKeyed ? "key" : "", perKey, 0);
    cluster.limit(limit);
  }

  private void act() {
    int id = 1 + random.nextInt(3);
    switch (random.nextInt(12)) {
      case 0, 1 -> cluster.create(id, 1, "{\"key\":%d}".formatted(random.nextInt(3)));
      case 2 ->
          cluster.createWithPriority(
              id, random.nextInt(-1, 3), "{\"key\":%d}".formatted(random.nextInt(3)));
      case 3, 4, 5 -> ask(id);
      case 6 -> cluster.partitions.deliver(id, 1, 1 + random.nextInt(3));
      case 7 -> cluster.partitions.deliver(1, id, 1 + random.nextInt(3));
      case 8 -> cluster.partitions.settle();
      case 9 -> {
        var span = Duration.ofMillis(random.nextInt(random.nextInt(3) == 0 ? 70_000 : 500));
        for (int each = 1; each <= 3; each++) cluster.get(each).pass(span);
      }
      case 10 -> {
        if (active.isEmpty()) return;
        ActivatedJob job = List.copyOf(active.values()).get(random.nextInt(active.size()));
        cluster.partitions.ofKey(job.key()).complete(job, "{}");
      }
      default -> cluster.get(1).process(new PauseJobType(TENANT, TYPE, random.nextInt(4) == 0));
    }
  }

  private void ask(int id) {
    worthAsking.remove(id);
    if (!JobWaits.isWorthAsking(TYPE, cluster.get(id).state())) return;
    var request =
        new ActivateJobs(
            TYPE,
            "w",
            10_000L << random.nextInt(3),
            1 + random.nextInt(4),
            List.of(),
            List.of(),
            1 << 20);
    for (ActivatedJob job :
        ((Answer.JobsActivated) cluster.get(id).process(request).answer()).jobs()) {
      assertTrue(hasRoom(job.variables().toString()), "the limit is exceeded");
      active.put(job.key(), job);
      worthAsking.add(id);
    }
  }

  private boolean hasRoom(String variables) {
    long ofKey =
        active.values().stream()
            .filter(job -> job.variables().toString().equals(variables))
            .count();
    return (limit.maxActive() == 0 || active.size() < limit.maxActive())
        && (limit.maxActivePerKey() == 0 || ofKey < limit.maxActivePerKey());
  }

  private void assertNoRoomIsLeft() {
    // Jobs that have timed out just now have left room.
    for (int i = 0; i < 40 && hasJobBesideRoom(); i++) {
      cluster.pass(100);
      for (int id : List.copyOf(worthAsking)) ask(id);
    }
    assertFalse(hasJobBesideRoom(), "a job waits while there is room");
  }

  private boolean hasJobBesideRoom() {
    for (int id = 1; id <= 3; id++) {
      EngineFixture partition = cluster.get(id);
      for (ElementInstance task : partition.elements(TYPE))
        if (!active.containsKey(task.parts(PartKind.JOB)[0])
            && hasRoom(partition.variables(task.processInstanceKey()))) return true;
    }
    return false;
  }
}
