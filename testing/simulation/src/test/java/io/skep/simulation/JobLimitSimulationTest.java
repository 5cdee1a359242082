package io.skep.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.job.type.JobLimit;
import io.skep.domain.engine.process.job.type.JobTypeCommand.LimitJobType;
import io.skep.domain.engine.process.job.type.JobTypeCommand.PauseJobType;
import io.skep.domain.engine.process.job.type.JobTypeCommand.PauseProcess;
import io.skep.domain.engine.process.job.type.PausedProcess;
import io.skep.simulation.Action.Kind;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Three brokers with three partitions hand out jobs under a drawn limit, while leaders change and
/// messages are lost. The limit has to hold at all times. Between the troubles, no job may wait for
/// long while there is room. `-Dseeds=` and `-Dseed=` are as in [SimulationTest].
@Tag("slow")
class JobLimitSimulationTest {
  private static final List<Kind> TROUBLES =
      List.of(
          Kind.STEP_DOWN,
          Kind.HAND_OVER,
          Kind.HAND_OVER,
          Kind.CRASH_BROKER,
          Kind.CRASH_ALL_BROKERS,
          Kind.PAUSE,
          Kind.CUT,
          Kind.SPLIT,
          Kind.DISTURB);

  /// A job needs slots of up to four pools, and each may be idle for a second on another partition.
  private static final long PATIENCE_MS = 6_000;

  private static final long RECOVERY_MS = 15_000;

  private SplittableRandom random;
  private Cluster cluster;
  private Clients clients;
  private LimitWatch watch;

  @Test
  void shouldNeitherExceedALimitNorLeaveRoomUnused() {
    Long repeated = Long.getLong("seed");
    long first = repeated == null ? Long.getLong("firstSeed", System.nanoTime()) : repeated;
    int seeds = repeated == null ? Integer.getInteger("seeds", 6) : 1;
    for (long seed = first; seed < first + seeds; seed++) {
      random = new SplittableRandom(seed);
      JobLimit limit = drawLimit();
      try {
        run(limit);
      } catch (RuntimeException | AssertionError e) {
        throw new AssertionError(
            "%s under %s%nRepeat with -Dseed=%d".formatted(e.getMessage(), limit, seed), e);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldUseNearlyAllOfARate(boolean streams) {
    random = new SplittableRandom(1);
    begin(new JobLimit(5, 100, 1_000, "", 0, 0));
    create(400, 1_000);
    pass(2_000);

    for (int i = 0; i < 3; i++)
      new SteadyWorker(cluster.gateway(0), streams, () -> 5, random.split());
    pass(6_000);

    assertTrue(watch.handOuts() >= 500, () -> watch.handOuts() + " jobs in six seconds");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldWakeWorkersWhenAPauseEnds(boolean streams) {
    random = new SplittableRandom(1);
    begin(new JobLimit(1_000, 0, 1_000, "", 0, 0));
    var process = new PausedProcess(Clients.TENANT, "task");
    clients.sendInTurn(
        random,
        List.of(
            new LimitJobType(Clients.TENANT, Models.JOB_TYPE, null),
            new PauseProcess(process, true)));
    new SteadyWorker(cluster.gateway(0), streams, () -> 5, random.split());
    pass(1_000);
    // More than a stream fetches at a time.
    create(120, 500);
    pass(1_000);
    clients.sendInTurn(
        random,
        List.of(
            new PauseJobType(Clients.TENANT, Models.JOB_TYPE, true),
            new PauseProcess(process, false)));
    pass(1_000);
    assertEquals(0, watch.handOuts());

    clients.sendInTurn(random, List.of(new PauseJobType(Clients.TENANT, Models.JOB_TYPE, false)));
    pass(4_000);

    assertEquals(240, watch.handOuts());
  }

  private JobLimit drawLimit() {
    boolean isKeyed = random.nextBoolean();
    var limit =
        new JobLimit(
            upTo(5),
            upTo(12),
            1_000,
            isKeyed ? "key" : "",
            isKeyed ? upTo(2) : 0,
            isKeyed ? upTo(4) : 0);
    return limit.problem() == null ? limit : drawLimit();
  }

  private int upTo(int most) {
    return random.nextBoolean() ? 0 : 1 + random.nextInt(most);
  }

  private void run(JobLimit limit) {
    begin(limit);
    var fate = new Fate(cluster, clients, new Operators(cluster, clients));
    int manner = random.nextInt(3);
    for (GatewayProcess gateway : cluster.gateways())
      new SteadyWorker(
          gateway,
          manner == 2 ? gateway.number == 0 : manner == 1,
          () -> random.nextInt(12) == 0 ? 3_500 : random.nextInt(200),
          random.split());

    for (int round = 0; round < 2; round++) {
      create(10, 3_000);
      for (int i = 0; i < 3; i++) {
        pass(random.nextInt(1_000));
        fate.act(
            new Action(i, 0, TROUBLES.get(random.nextInt(TROUBLES.size())), random.nextLong()));
      }
      pass(random.nextInt(5_000));
      fate.end();
      pass(RECOVERY_MS);
      create(10, 500);
      workOff();
    }
    assertTrue(watch.handOuts() >= 40, "too few jobs were handed out to tell");
  }

  private void begin(JobLimit limit) {
    cluster = new Cluster(3, 3, random.split(), Set.of());
    // A rate is counted by the leaders' clocks.
    cluster.setClocksRight();
    clients = new Clients(cluster);
    watch = new LimitWatch(cluster, limit);
    pass(8_000);
    var deploy = new DeployResources(List.of(cluster.models().file("task")), Clients.TENANT);
    clients.sendInTurn(
        random, List.of(deploy, new LimitJobType(Clients.TENANT, Models.JOB_TYPE, limit)));
    pass(2_000);
  }

  private void create(int count, int withinMs) {
    for (int i = 0; i < count; i++) {
      var variables =
          EngineFixture.json("{\"key\":%d}".formatted(Math.max(0, random.nextInt(-2, 4))));
      var create = new CreateProcessInstance("task", -1, -1, variables, null, Clients.TENANT);
      cluster
          .timeline()
          .in(random.nextInt(withinMs), () -> clients.sendInTurn(random, List.of(create)));
    }
  }

  private void workOff() {
    long idleMs = 0;
    for (long ms = 0; ms < 1_000 || watch.open() > 0; ms += 50) {
      int before = watch.handOuts();
      pass(50);
      boolean isIdle =
          watch.handOuts() == before
              && watch.hasJobBesideRoom(cluster.brokers().getFirst().machine.nowMs());
      idleMs = isIdle ? idleMs + 50 : 0;
      assertTrue(idleMs < PATIENCE_MS, "a job waits while there is room");
      assertTrue(ms < 300_000, "the jobs do not end");
    }
  }

  private void pass(long ms) {
    long untilMs = cluster.timeline().nowMs() + ms;
    while (cluster.timeline().step(untilMs)) watch.follow();
  }
}
