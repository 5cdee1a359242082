package io.skep.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.admin.record.Record;
import io.skep.domain.engine.kernel.setting.SettingChanged;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.element.ElementCommand.ContinueFollowUps;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobEvent;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.engine.process.queue.Holds;
import io.skep.domain.engine.process.timer.TimerCommand.TriggerDue;
import io.skep.domain.json.JsonObject;
import io.skep.port.out.Reply;
import io.skep.simulation.Action.Kind;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/// One greedy process beside a modest one, on three brokers with a small heap. The greedy worker is
/// away at first. Leaders are lost while the process grows, while it is held, and while it shrinks.
final class GreedRun {
  /// The memory of a broker, as a [GreedWatch#size]. It is well below [Greed#DEMAND].
  static final int MAX_SIZE = 5_000;

  /// The brokers are this slow so that a few thousand elements take as long to fill their heap as
  /// real ones take for a hundred thousand. A full turn then takes 1.5 seconds.
  private static final long ELEMENT_NANOS = 3_000_000;

  /// For the five commands of a modest instance, each of which may wait for a turn.
  private static final long PATIENCE_MS = 15_000;

  /// An election, a request that times out, and a job that times out.
  private static final long RECOVERY_MS = 20_000;

  private static final long START_INTERVAL_MS = 1_000;
  private static final long TIMEOUT_MS = 6_000;
  private static final long MAX_MS = 400_000;

  private static final List<Kind> TROUBLES =
      List.of(Kind.STEP_DOWN, Kind.HAND_OVER, Kind.CRASH_BROKER, Kind.CRASH_ALL_BROKERS);

  private final SplittableRandom random;
  private final Greed.Plan plan;
  private final Cluster cluster;
  private final Clients clients;
  private final Fate fate;
  private final GreedWatch watch = new GreedWatch();
  private int recordsRead;
  private long calmSinceMs;
  private boolean startsModest = true;
  private int modestStarts;

  /// @param seesHeap `false` plants a bug: the brokers take their heap for empty, and hold nothing
  GreedRun(Greed greed, SplittableRandom random, boolean seesHeap) {
    this.random = random;
    plan = greed.draw(random);
    cluster = new Cluster(3, 1, random.split(), Set.of());
    cluster.limit(ELEMENT_NANOS, seesHeap ? watch::usedHeap : () -> 0);
    clients = new Clients(cluster);
    fate = new Fate(cluster, clients, new Operators(cluster, clients));
  }

  void play() {
    Map<String, Integer> expected = outcomeWithoutHolds();
    begin();

    pass(random.nextInt(4_000, 9_000));
    trouble();
    pass(30_000);
    trouble();
    pass(random.nextInt(5_000, 15_000));
    assertTrue(watch.size() >= 1_500, () -> "the heap is not short at a size of " + watch.size());

    new SteadyWorker(cluster.gateway(1), Greed.JOB_TYPE, 200, false, () -> 1, random.split());
    pass(random.nextInt(20_000));
    trouble();
    while (watch.size() > 0 || !watch.outcome().equals(expected)) {
      assertTrue(
          nowMs() < MAX_MS, () -> "the outcome is %s, not %s".formatted(watch.outcome(), expected));
      pass(1_000);
    }
    end();
    assertEquals(expected, watch.outcome());
  }

  private void begin() {
    pass(8_000);
    clients.sendInTurn(random, List.of(deployment(cluster.models().file(GreedWatch.MODEST))));
    pass(1_000);
    new SteadyWorker(cluster.gateway(0), false, () -> 5, random.split());
    startModest();
    send(deployment(greedyFile()), _ -> startGreedy());
    pass(1_000);
  }

  private void end() {
    startsModest = false;
    pass(RECOVERY_MS);
    assertTrue(cluster.history().isAllAtRest(), "an instance has not ended");
    assertTrue(
        watch.modestEnded() >= modestStarts / 2,
        () -> "%d of %d modest instances have run".formatted(watch.modestEnded(), modestStarts));
    assertEquals(Holds.NONE, holdsAtTheEnd(), "a hold outlasts the shortage");
  }

  private Holds holdsAtTheEnd() {
    Holds last = Holds.NONE;
    for (Record record : cluster.history().records(1))
      if (record.content() instanceof SettingChanged<?> changed
          && changed.value() instanceof Holds holds) last = holds;
    return last;
  }

  private Resource greedyFile() {
    return cluster.models().file("greedy.bpmn", plan.processes());
  }

  private static Command deployment(Resource file) {
    return new DeployResources(List.of(file), Clients.TENANT);
  }

  /// What a single engine does with the same plan, without limits and faults.
  private Map<String, Integer> outcomeWithoutHolds() {
    var engine = new Engine(1, 1, cluster.models(), false);
    var free = new GreedWatch();
    var commands = new ArrayDeque<>(plan.starts());
    commands.addFirst(deployment(greedyFile()));
    for (long timeMs = Machine.EPOCH_MS; !commands.isEmpty(); ) {
      for (Event event : engine.process(commands.remove(), timeMs, 1, 1).events()) {
        free.follow(event, timeMs);
        if (event instanceof JobEvent.JobCreated job)
          commands.add(new CompleteJob(job.key(), JsonObject.empty()));
      }
      if (!commands.isEmpty()) continue;
      if (engine.hasBacklog()) commands.add(new ContinueFollowUps());
      else if (engine.nextDueAtMs() != Long.MAX_VALUE) {
        timeMs = engine.nextDueAtMs();
        commands.add(new TriggerDue());
      }
    }
    return free.outcome();
  }

  /// Creations cannot be sent again, so they come before the first leader is lost.
  private void startGreedy() {
    long inMs = 0;
    for (Command start : plan.starts()) {
      cluster.timeline().in(inMs, () -> startGreedy(start));
      inMs += 150;
    }
  }

  private void startGreedy(Command start) {
    send(
        start,
        reply -> {
          if (start instanceof PublishMessage && !(reply instanceof Reply.Answered))
            cluster.timeline().in(random.nextInt(2_000), () -> startGreedy(start));
        });
  }

  private void startModest() {
    if (!startsModest) return;
    cluster.timeline().in(START_INTERVAL_MS, this::startModest);
    modestStarts++;
    send(
        EngineFixture.createCommand(GreedWatch.MODEST, "{}"),
        reply -> {
          if (reply instanceof Reply.Refused refused
              && refused.message().contains("memory")
              && nowMs() > calmSinceMs) fail("the modest process is refused: " + refused.message());
        });
  }

  private void send(Command command, Reply.Listener listener) {
    GatewayProcess gateway = cluster.gateway(0);
    gateway.machine.run(() -> gateway.commands.send(command, TIMEOUT_MS, listener));
  }

  private void trouble() {
    Kind kind = TROUBLES.get(random.nextInt(TROUBLES.size()));
    fate.act(new Action(0, 0, kind, random.nextLong()));
    calmSinceMs = nowMs() + RECOVERY_MS;
  }

  private long nowMs() {
    return cluster.timeline().nowMs();
  }

  private void pass(long ms) {
    long untilMs = nowMs() + ms;
    while (cluster.timeline().step(untilMs)) check();
  }

  private void check() {
    List<Record> records = cluster.history().records(1);
    while (recordsRead < records.size())
      if (records.get(recordsRead++).content() instanceof Event event) watch.follow(event, nowMs());
    assertTrue(watch.size() <= MAX_SIZE, "the brokers are out of memory");
    long sinceMs = Math.max(calmSinceMs, watch.modestSinceMs(nowMs()));
    assertTrue(nowMs() - sinceMs <= PATIENCE_MS, "the modest process does not advance");
  }
}
