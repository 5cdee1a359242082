package io.skep.domain.engine;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.skep.domain.engine.process.element.ElementEvent.ElementCompleted;
import io.skep.domain.engine.process.element.ElementEvent.ElementTerminated;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.instance.SuspensionCommand.ResumeProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.message.ProcessSubscriptionEvent.MessageCorrelated;
import io.skep.domain.engine.process.timer.TimerCommand.TriggerDue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/// Runs an instance of a [RacingModel] with random inputs, on one partition or on several with slow
/// delivery between them. The model and the inputs depend only on a seed.
///
/// While messages between partitions are in transit, timers fire, workers complete what they get,
/// the clock moves on, and the instance is suspended and resumed. The inputs stay within the
/// guarantee that the BPMN reference gives under "Order of events": a message or signal that is
/// sent to a running instance arrives before the next input.
final class RacingRun {
  private static final int STEPS = 25;
  private static final Duration LONG_ENOUGH = Duration.ofDays(7);

  /// How long a date waits at most for work that a slow delivery has withheld.
  private static final int GRACE_MINUTES = 5;

  private final SplittableRandom inputs;
  private final SplittableRandom delays;
  private final RacingModel drawn;
  private final Partitions partitions;
  private final EngineFixture home;
  private final Map<String, String> keys = new HashMap<>();
  private final Map<String, Integer> messagesByElement = new HashMap<>();
  private final List<ActivatedJob> deferred = new ArrayList<>();
  private final List<String> outcome = new ArrayList<>();
  private long instance;
  private boolean isSuspended;
  private int step;

  RacingRun(long seed, int partitionCount, int logicVersion, SplittableRandom delays) {
    this.delays = delays;
    inputs = new SplittableRandom(seed);
    drawn = new RacingModel(inputs.split());
    partitions = new Partitions(partitionCount);
    home = anyPartition();
    partitions.deploy(RacingModel.called());
    partitions.deploy(drawn.model);
    for (String name : drawn.messages)
      keys.put(name, partitions.correlationKeyOf(1 + delays.nextInt(partitionCount)));
    // A timer can fire between the parts of a turn, on any number of partitions.
    boolean hasShortTurns =
        partitionCount > 1 && drawn.timers == RacingModel.Timers.NONE && delays.nextBoolean();
    for (int id = 1; id <= partitionCount; id++) {
      partitions.get(id).follow(logicVersion);
      partitions.get(id).onStep(this::note);
      if (hasShortTurns) partitions.get(id).limitFollowUps(2 + delays.nextInt(6));
    }
  }

  /// What was completed, terminated and correlated after which input, sorted.
  List<String> play() {
    for (int count = inputs.nextInt(8); count > 0; count--) publish();
    String variables =
        keys.entrySet().stream()
            .map(key -> "\"%s\":\"%s\"".formatted(key.getKey(), key.getValue()))
            .collect(joining(",", "{", "}"));
    instance = home.create(RacingModel.PROCESS, variables);
    catchUp();
    for (step = 1; step <= STEPS; step++) {
      switch (inputs.nextInt(10)) {
        case 0 -> broadcast();
        case 1, 2, 3 -> {
          if (isSuspended) resume();
          else suspend();
        }
        case 4, 5 -> pass(1 + inputs.nextInt(8));
        default -> publish();
      }
    }
    if (isSuspended) resume();
    step++;
    deliver(RacingModel.JOB_TYPES, 0, true);
    partitions.assertSubscriptionsMatch();
    return outcome.stream().sorted().toList();
  }

  private void suspend() {
    home.process(new SuspendProcessInstance(instance));
    isSuspended = true;
    for (int count = inputs.nextInt(4); count > 0; count--) publish();
  }

  private void resume() {
    home.process(new ResumeProcessInstance(instance));
    isSuspended = false;
    catchUp();
  }

  /// Workers or the clock compete with the delivery. Together they would compete with each other,
  /// and a duration counts from when its element starts.
  private void catchUp() {
    if (drawn.timers == RacingModel.Timers.DATES && inputs.nextBoolean()) {
      deliver(List.of(), 1 + inputs.nextInt(15), true);
      moveClocks(GRACE_MINUTES);
      deliver(List.of(), 0, true);
    } else deliver(someJobTypes(), 0, true);
  }

  private void publish() {
    pass(1);
    if (drawn.messages.isEmpty()) return;
    String name = drawn.messages.get(inputs.nextInt(drawn.messages.size()));
    Duration timeToLive = isRunning() && inputs.nextInt(3) == 0 ? Duration.ZERO : LONG_ENOUGH;
    long minute = (home.nowMs() - EngineFixture.START_MS) / 60_000;
    partitions.publish(name, keys.get(name), "{\"minute\":%d}".formatted(minute), timeToLive);
    if (isRunning()) deliver(List.of(), 0, false);
  }

  private void broadcast() {
    if (drawn.signals.isEmpty()) return;
    anyPartition().broadcast(drawn.signals.get(inputs.nextInt(drawn.signals.size())), "{}");
    deliver(List.of(), 0, false);
  }

  private void pass(int minutes) {
    moveClocks(minutes);
    if (isRunning()) deliver(someJobTypes(), 0, true);
    else for (int count = delays.nextInt(3); count > 0; count--) deliverSome();
  }

  private boolean isRunning() {
    return instance != 0 && !isSuspended;
  }

  private List<String> someJobTypes() {
    return RacingModel.JOB_TYPES.stream().filter(_ -> inputs.nextInt(3) == 0).toList();
  }

  /// Delivers everything, a little at a time.
  ///
  /// @param jobTypes of the workers that are polling
  /// @param minutes that pass at some point
  private void deliver(List<String> jobTypes, int minutes, boolean maySuspend) {
    boolean isBusy = true;
    int suspensionsLeft = maySuspend ? 2 : 0;
    while (isBusy || minutes > 0) {
      fireTimers();
      if (minutes > 0 && (!isBusy || delays.nextInt(3) == 0)) {
        moveClocks(minutes);
        minutes = 0;
        fireTimers();
      }
      boolean isUnfinished = hasMail() || home.engine().hasBacklog();
      if (suspensionsLeft > 0 && isUnfinished && delays.nextInt(25) == 0) {
        suspensionsLeft--;
        home.process(new SuspendProcessInstance(instance));
        for (int count = delays.nextInt(3); count > 0; count--) deliverSome();
        home.process(new ResumeProcessInstance(instance));
      }
      isBusy = work(jobTypes);
      isBusy |= deliverSome();
    }
  }

  private void fireTimers() {
    while (home.engine().nextDueAtMs() <= home.nowMs()) home.process(new TriggerDue());
  }

  /// @return whether a job was completed
  private boolean work(List<String> jobTypes) {
    if (jobTypes.isEmpty()) return false;
    home.settle();
    for (String type : jobTypes)
      if (hasActivatable(type)) deferred.addAll(home.activate(type, 100));
    for (ActivatedJob job : deferred) {
      if (home.complete(job, "{}") instanceof Answer.Redirected) continue;
      deferred.remove(job);
      return true;
    }
    return false;
  }

  private boolean hasActivatable(String type) {
    State state = home.state();
    for (long key : state.elements().sortedKeys()) {
      ElementInstance element = state.elements().get(key);
      var job = state.jobs().get(element.part(PartKind.JOB));
      if (job != null && job.type().equals(type) && state.jobs().isActivatable(job)) return true;
    }
    return false;
  }

  /// @return whether anything was left to do
  private boolean deliverSome() {
    var ways = new ArrayList<Runnable>();
    for (int id = 1; id <= partitions.count(); id++) {
      int from = id;
      if (partitions.get(from).engine().hasBacklog()) ways.add(partitions.get(from)::settle);
      for (int other = 1; other <= partitions.count(); other++) {
        int to = other;
        if (hasMail(from, to)) ways.add(() -> partitions.deliver(from, to, 1 + delays.nextInt(3)));
      }
    }
    if (!ways.isEmpty()) ways.get(delays.nextInt(ways.size())).run();
    return !ways.isEmpty();
  }

  private boolean hasMail() {
    for (int from = 1; from <= partitions.count(); from++)
      for (int to = 1; to <= partitions.count(); to++) if (hasMail(from, to)) return true;
    return false;
  }

  private boolean hasMail(int from, int to) {
    return partitions.get(from).engine().state().mailboxes().get(to).unacknowledgedCount() > 0;
  }

  private void moveClocks(int minutes) {
    long nowMs = home.nowMs() + minutes * 60_000L;
    for (int id = 1; id <= partitions.count(); id++) partitions.get(id).setClock(nowMs);
  }

  private EngineFixture anyPartition() {
    return partitions.get(1 + delays.nextInt(partitions.count()));
  }

  private void note(EngineFixture.Step turn) {
    assertNull(turn.fault());
    for (Event event : turn.events()) {
      switch (event) {
        case ElementCompleted(var place) -> note("completed " + place.element().id());
        case ElementTerminated(var place) -> note("terminated " + place.element().id());
        case MessageCorrelated taken -> {
          String id = taken.place().element().id();
          int number = messagesByElement.merge(id, 1, Integer::sum);
          note("message %d of %s is %s".formatted(number, id, taken.variables()));
        }
        default -> {}
      }
    }
  }

  private void note(String what) {
    outcome.add("step %02d: %s".formatted(step, what));
  }
}
