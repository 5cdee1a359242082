package io.skep.domain.engine.process.queue;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Partitions;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.State;
import io.skep.domain.engine.admin.setting.SettingCommand.SetProcessPaused;
import io.skep.domain.engine.operation.modification.ModificationCommand.Activation;
import io.skep.domain.engine.operation.modification.ModificationCommand.ModifyProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationCommand.ScopeVariables;
import io.skep.domain.engine.process.element.ElementCommand.ContinueFollowUps;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.incident.IncidentCommand.ResolveIncident;
import io.skep.domain.engine.process.instance.SuspensionCommand.ResumeProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobCommand.ThrowError;
import io.skep.domain.engine.process.message.CorrelationCommand.CorrelateAtOnce;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.engine.process.queue.QueueCommand.EndSafeMode;
import io.skep.domain.engine.process.queue.QueueCommand.EnterSafeMode;
import io.skep.domain.engine.process.queue.QueueCommand.HoldProcesses;
import io.skep.domain.engine.process.signal.SignalCommand.BroadcastSignal;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.engine.process.variable.VariableCommand.SetVariables;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.LongFunction;

/// Gives the same random causes in the same order to two runs of a model. One runs each cause to
/// its end at once. The other has random pauses, holds, suspensions, safe mode and small budgets.
final class DelayedPair {
  private static final int ACTIONS = 60;

  private final SplittableRandom random;
  private final List<OrderedModel> models;
  private final ObservedRun plain;
  private final ObservedRun delayed;
  private final String correlationKey;

  /// A suspended instance declines messages and signals by design. Such runs therefore have no
  /// signals, and only messages that outlive a suspension and are published outside of one.
  private final boolean suspends;

  private final List<String> activated = new ArrayList<>();
  private final List<String> story = new ArrayList<>();
  private long entry;

  DelayedPair(SplittableRandom random, boolean isChecked) {
    this(random, isChecked, false);
  }

  /// @param onlyWaits whether the models have durations instead of jobs and tasks
  DelayedPair(SplittableRandom random, boolean isChecked, boolean onlyWaits) {
    this.random = random;
    suspends = random.nextInt(4) == 0;
    models = OrderedModel.family(!suspends, onlyWaits, random);
    int count = random.nextInt(3) == 0 ? 3 : 1;
    int homeId = 1 + random.nextInt(count);
    plain = new ObservedRun(Partitions.unchecked(count), homeId, models);
    delayed =
        new ObservedRun(
            isChecked ? new Partitions(count) : Partitions.unchecked(count), homeId, models);
    correlationKey = plain.partitions.correlationKeyOf(1 + random.nextInt(count));
    plain.home.limitFollowUps(Integer.MAX_VALUE);
  }

  /// Runs both, and compares them.
  void compare(int logicVersion) {
    for (ObservedRun run : List.of(plain, delayed))
      for (int id = 1; id <= run.partitions.count(); id++)
        run.partitions.get(id).follow(logicVersion);
    int stepsPerTurn = random.nextBoolean() ? 1 + random.nextInt(12) : 500;
    delayed.home.limitFollowUps(stepsPerTurn);
    tell("%d partitions, %d steps in a turn".formatted(plain.partitions.count(), stepsPerTurn));
    String variables = "{\"x\":1,\"log\":1,\"key\":\"%s\"}".formatted(correlationKey);
    plain.rootKey = plain.home.create(OrderedModel.ROOT, variables);
    delayed.rootKey = delayed.home.create(OrderedModel.ROOT, variables);
    try {
      for (int i = 0; i < ACTIONS && plain.home.isRunning(plain.rootKey); i++) {
        pass(plain.partitions.count() > 1 || random.nextBoolean() ? 1_000 : 0);
        if (random.nextInt(4) == 0) changeDelays();
        else cause();
        if (random.nextInt(3) == 0) giveTurns();
      }
      endDelays();
      assertEquals(plain.steps.keySet(), delayed.steps.keySet(), "instances");
      plain.steps.forEach((instance, steps) -> assertSameSteps(steps, delayed.steps.get(instance)));
      assertEquals(plain.waits(), delayed.waits(), "waits");
      assertTrue(delayed.home.state().elements().queued().isEmpty(), "a delay has not ended");
      delayed.passUntil(delayed.home.nowMs() + 3_600_000, delayed.partitions::settle);
      for (int id = 1; id <= delayed.partitions.count(); id++) {
        State state = delayed.partitions.get(id).state();
        assertEquals(List.of(), Lags.of(state).all(), "lags");
        assertEquals(List.of(), KeptSignals.of(state).all(), "kept signals");
        assertEquals(0, state.messages().count(), "retained messages");
      }
    } catch (AssertionError e) {
      throw new AssertionError(String.join("\n", story) + "\n" + e.getMessage(), e);
    }
  }

  /// Shows the first difference with what leads to it.
  private static void assertSameSteps(List<String> expected, List<String> actual) {
    int from = Math.max(0, Arrays.mismatch(expected.toArray(), actual.toArray()) - 8);
    if (expected.equals(actual)) return;
    assertEquals(
        expected.stream().skip(from).limit(20).toList(),
        actual.stream().skip(from).limit(20).toList(),
        "paths and values");
  }

  private void pass(long ms) {
    long untilMs = plain.home.nowMs() + ms;
    plain.partitions.settle();
    plain.passUntil(untilMs, plain.partitions::settle);
    delayed.carryMail();
    delayed.passUntil(untilMs, delayed::carryMail);
  }

  private void giveTurns() {
    for (int left = 1 + random.nextInt(8); left > 0 && delayed.home.engine().hasBacklog(); left--) {
      tell("turn");
      delayed.home.process(new ContinueFollowUps());
    }
  }

  private void tell(String what) {
    story.add("%d s: %s".formatted((plain.home.nowMs() - EngineFixture.START_MS) / 1_000, what));
  }

  // Delays.

  private void changeDelays() {
    var process =
        new ProcessName(TENANT, "p" + (random.nextBoolean() ? 0 : random.nextInt(models.size())));
    switch (random.nextInt(suspends ? 12 : 9)) {
      case 0, 1, 2 -> setPaused(process, true);
      case 3 -> setPaused(process, false);
      case 4 -> restrain(new HoldProcesses(List.of(new Hold(process, random.nextInt(6), 0))));
      case 5 ->
          onBroker(random.nextInt(3) == 0 ? new EnterSafeMode(Long.MAX_VALUE) : new EndSafeMode());
      case 6 -> {
        // Commands share their budget until the next entry begins.
        tell("next entry");
        delayed.home.engine().enter(++entry);
      }
      case 7, 8 -> endDelays();
      default -> suspendOrResume();
    }
  }

  private void setPaused(ProcessName process, boolean isPaused) {
    tell((isPaused ? "pause " : "resume ") + process.bpmnProcessId());
    delayed.partitions.get(1).process(new SetProcessPaused(process, isPaused));
    delayed.carryMail();
  }

  private void restrain(Command command) {
    tell(command.toString());
    delayed.home.process(command);
  }

  /// Safe mode begins on the partitions of one broker, which may be all, and ends on all.
  private void onBroker(Command command) {
    boolean isOnlyHome = command instanceof EnterSafeMode && story.size() % 2 == 0;
    tell(command + (isOnlyHome ? " at home" : ""));
    for (int id = 1; id <= delayed.partitions.count(); id++)
      if (!isOnlyHome || delayed.partitions.get(id) == delayed.home)
        delayed.partitions.get(id).process(command);
    delayed.carryMail();
  }

  private void suspendOrResume() {
    List<Long> running = delayed.running();
    if (running.isEmpty()) return;
    long key = any(running);
    boolean isSuspended = delayed.home.engine().state().elements().suspended().has(key);
    restrain(isSuspended ? new ResumeProcessInstance(key) : new SuspendProcessInstance(key));
  }

  private void endDelays() {
    tell("end of all delays");
    for (int level = 0; level < models.size(); level++)
      delayed
          .partitions
          .get(1)
          .process(new SetProcessPaused(new ProcessName(TENANT, "p" + level), false));
    delayed.home.process(new HoldProcesses(List.of()));
    onBroker(new EndSafeMode());
    for (long key : delayed.running()) delayed.home.process(new ResumeProcessInstance(key));
    delayed.partitions.settle();
    plain.partitions.settle();
    plain.passUntil(plain.home.nowMs(), plain.partitions::settle);
    delayed.passUntil(delayed.home.nowMs(), delayed.partitions::settle);
  }

  // Causes.

  private <T> T any(List<T> items) {
    return items.get(random.nextInt(items.size()));
  }

  private void cause() {
    JsonObject x = json("{\"x\":%d}".formatted(random.nextInt(1_000)));
    switch (random.nextInt(20)) {
      case 0, 1, 2 -> activate();
      case 3, 4, 5, 6, 7, 8 -> finishJob(x);
      case 9, 10, 11 -> onPart(PartKind.USER_TASK, key -> new CompleteUserTask(key, x, ""));
      case 12, 13, 14 -> publish(x);
      case 15, 16 -> {
        var signal = new BroadcastSignal(any(OrderedModel.SIGNALS), x, TENANT);
        int from = 1 + random.nextInt(plain.partitions.count());
        if (!suspends) send(run -> run.partitions.get(from), _ -> signal);
      }
      case 17 -> send(run -> run.home, run -> new SetVariables(run.rootKey, x, false));
      case 18 -> onPart(PartKind.INCIDENT, ResolveIncident::new);
      default -> modify(x);
    }
  }

  /// A worker must get the job, with its variables, that it would get without a delay.
  private void activate() {
    for (ActivatedJob job : delayed.home.activate(OrderedModel.JOB_TYPE, 100)) {
      String name = delayed.nameOf(job.key());
      tell("activate " + name);
      assertTrue(plain.elementOf(PartKind.JOB, name) != 0, () -> name + " would not exist");
      // A listener of a task also sees the variables of its pending completion.
      for (String variable : job.kind().isTaskListener() ? List.of("log") : List.of("x", "log")) {
        JsonObject given = job.variables();
        String value = new String(given.value(given.indexOf(variable)), UTF_8);
        assertEquals(plain.visible(name, variable), value, () -> variable + " of " + name);
      }
      activated.add(name);
    }
  }

  private void finishJob(JsonObject x) {
    if (activated.isEmpty()) activate();
    if (activated.isEmpty()) return;
    String name = any(activated);
    boolean isOfTask = name.contains("CREATING") || name.contains("COMPLETING");
    int outcome = name.contains("LISTENER") ? 2 : random.nextInt(8);
    tell(name);
    LongFunction<Command> result =
        key ->
            switch (outcome) {
              case 0 -> new ThrowError(key, OrderedModel.ERROR, "", x);
              case 1 -> new FailJob(key, 3, 0, "", x);
              default -> new CompleteJob(key, isOfTask ? JsonObject.empty() : x, null, "", "");
            };
    if (send(run -> run.home, run -> result.apply(run.keyOf(name)))
        || delayed.elementOf(PartKind.JOB, name) == 0) activated.remove(name);
  }

  private void onPart(PartKind kind, LongFunction<Command> command) {
    List<String> open = delayed.open(kind);
    if (open.isEmpty()) return;
    String name = any(open);
    tell(name);
    send(run -> run.home, run -> command.apply(run.keyOf(name)));
  }

  private void publish(JsonObject x) {
    State state = delayed.home.engine().state();
    if (!state.elements().suspended().isEmpty()) return;
    String name = any(OrderedModel.MESSAGES);
    // Which of a process's receivers gets which message depends on when each of them is free.
    if (plain.contested.contains(name)) return;
    long timeToLiveMs = suspends ? 600_000 : any(List.of(0L, 0L, 2_500L, 600_000L));
    Command message =
        !suspends && random.nextInt(5) == 0
            ? new CorrelateAtOnce(name, correlationKey, x, TENANT)
            : new PublishMessage(name, correlationKey, timeToLiveMs, "", x, TENANT);
    send(run -> run.partitions.ofCorrelationKey(correlationKey), _ -> message);
  }

  /// Terminates only an element that waits in both runs. Moving a stopped token has no equal.
  private void modify(JsonObject x) {
    List<String> targets = models.getFirst().outerTasks();
    List<String> sources =
        delayed.open(PartKind.JOB).stream()
            .filter(name -> name.contains("in (root)") && plain.elementOf(PartKind.JOB, name) != 0)
            .toList();
    if (targets.isEmpty() || plain.home.engine().state().elements().get(plain.rootKey) == null)
      return;
    var activation = new Activation(any(targets), -1, List.of(new ScopeVariables("", x)));
    List<String> ended =
        sources.isEmpty() || random.nextBoolean() ? List.of() : List.of(any(sources));
    send(
        run -> run.home,
        run ->
            new ModifyProcessInstance(
                run.rootKey,
                List.of(activation),
                ended.stream().map(name -> run.elementOf(PartKind.JOB, name)).toList()));
  }

  /// Sends a command to both runs, unless the delayed one refuses it.
  ///
  /// @return whether it was a cause
  private boolean send(
      Function<ObservedRun, EngineFixture> to, Function<ObservedRun, Command> command) {
    Command own = command.apply(delayed);
    // Like the leader of a partition.
    if (Holds.of(to.apply(delayed).engine().state()).isSafeMode()
        && own.rules().adds() != Command.Adds.NOTHING) return false;
    Answer answer = to.apply(delayed).process(own).answer();
    tell(own + ": " + answer);
    boolean isUnreceived =
        own instanceof CorrelateAtOnce
            && answer instanceof Rejection rejection
            && rejection.reason() == Rejection.Reason.NOT_FOUND;
    boolean isRefused = answer instanceof Rejection || answer instanceof Answer.Redirected;
    if (isRefused && !isUnreceived) return false;
    Answer expected = to.apply(plain).process(command.apply(plain)).answer();
    if (isUnreceived) assertInstanceOf(Rejection.class, expected, "it would have had a receiver");
    return true;
  }
}
