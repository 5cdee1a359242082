package io.skep.domain.engine;

import io.skep.domain.engine.TurnCause.ClusterVariablesRead;
import io.skep.domain.engine.TurnCause.CommandRun;
import io.skep.domain.engine.TurnCause.RandomDrawn;
import io.skep.domain.engine.TurnCause.SignalReceived;
import io.skep.domain.engine.TurnCause.SignalStarted;
import io.skep.domain.engine.TurnCause.SignalThrown;
import io.skep.domain.engine.TurnCause.StartEventOccurred;
import io.skep.domain.engine.TurnCause.ValueRepeated;
import io.skep.domain.engine.admin.clustervariable.ClusterVariable;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.Part;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.job.JobCommand;
import io.skep.domain.engine.process.queue.Moment;
import io.skep.domain.expression.Expression;
import io.skep.domain.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Adds each [TurnCause] to the [Outcome], in entries without [Replayed#UNRECORDED_CAUSES]. It
/// copies no values, and nothing in the engine reads what it has noted.
@NullMarked
public final class TurnCauses {
  /// The parts that clients address by key, the most frequent first.
  private static final PartKind[] ADDRESSED = {
    PartKind.JOB, PartKind.USER_TASK, PartKind.INCIDENT, PartKind.TIMER
  };

  /// What each draw adds to the seed of a [java.util.SplittableRandom].
  private static final long SEED_STEP = 0x9E3779B97F4A7C15L;

  private final State state;
  private final Outcome outcome;
  private boolean isOn = true;

  /// The index of the current turn's [CommandRun].
  private int run;

  private long nextSeed;

  TurnCauses(State state, Outcome outcome) {
    this.state = state;
    this.outcome = outcome;
  }

  void follow(int logicVersion) {
    isOn = !Replayed.UNRECORDED_CAUSES.isIn(logicVersion);
  }

  /// Call this before the command runs, because it may end its target.
  void commandBegins(Command command, long nowMs, long seed) {
    if (!isOn) return;
    // Giving jobs back is no cause, and without any job the command has no key.
    long key = command instanceof JobCommand.YieldJobs ? 0 : command.rules().targetKey(command);
    run = outcome.causes.size();
    nextSeed = seed;
    outcome.causes.add(new CommandRun(nextEvent(), command, placeOf(key), key, nowMs));
  }

  private @Nullable Place placeOf(long key) {
    if (key <= 0) return null;
    for (PartKind kind : ADDRESSED) {
      Part part = state.elements().parts(kind).get(key);
      if (part != null) return part.place();
    }
    ElementInstance element = state.elements().get(key);
    return element == null ? null : element.place();
  }

  /// Call this after the command's own step.
  ///
  /// @param answer `null` if there is none yet
  void commandDecided(@Nullable Answer answer) {
    if (!isOn || !(outcome.causes.get(run) instanceof CommandRun begun) || begun.target() == null)
      return;
    if (answer instanceof Rejection || answer instanceof Answer.Redirected)
      outcome.causes.set(
          run, new CommandRun(begun.firstEvent(), begun.command(), null, 0, begun.nowMs()));
  }

  /// See [StartEventOccurred]. The instance's first event must follow.
  public void startEventOccurs(Place instance, int event, JsonObject variables) {
    if (isOn) outcome.causes.add(new StartEventOccurred(nextEvent(), instance, event, variables));
  }

  /// See [SignalReceived]. An event of the holder must follow.
  public void signalReceived(
      Place holder, int event, long signalKey, String name, JsonObject variables) {
    if (isOn)
      outcome.causes.add(
          new SignalReceived(nextEvent(), holder, event, signalKey, name, variables));
  }

  /// See [SignalStarted].
  public void signalStarted(long processInstanceKey, long signalKey) {
    if (isOn) outcome.causes.add(new SignalStarted(nextEvent(), processInstanceKey, signalKey));
  }

  /// See [SignalThrown].
  public void signalThrown(long processInstanceKey, long signalKey) {
    if (isOn) outcome.causes.add(new SignalThrown(nextEvent(), processInstanceKey, signalKey));
  }

  /// See [TurnCause.Delayed].
  public void delayed(long rootKey, Moment moment) {
    if (isOn) outcome.causes.add(new TurnCause.Delayed(nextEvent(), rootKey, moment));
  }

  /// See [TurnCause.TimerFired].
  public void timerFired(long timerKey) {
    if (isOn) outcome.causes.add(new TurnCause.TimerFired(nextEvent(), timerKey));
  }

  /// See [ValueRepeated].
  public void valueRepeated(
      long processInstanceKey, long scopeKey, long variableKey, JsonObject document, int member) {
    if (isOn && document.length(member) > ValueRepeated.LONG_BYTES)
      outcome.causes.add(
          new ValueRepeated(
              nextEvent(), processInstanceKey, scopeKey, variableKey, document, member));
  }

  @SuppressWarnings("ReferenceEquality") // one evaluation may read the variable many times
  void clusterVariablesRead(
      long processInstanceKey, @Nullable Expression expression, String tenantId) {
    List<ClusterVariable> all = state.clusterVariables().all();
    if (!isOn || all.isEmpty() || processInstanceKey == 0) return;
    if (last() instanceof ClusterVariablesRead read
        && read.firstEvent() == nextEvent()
        && read.expression() == expression
        && read.processInstanceKey() == processInstanceKey) return;
    outcome.causes.add(
        new ClusterVariablesRead(nextEvent(), processInstanceKey, expression, all, tenantId));
  }

  void randomDrawn(long processInstanceKey) {
    if (!isOn) return;
    long seed = nextSeed;
    nextSeed += SEED_STEP;
    if (last() instanceof RandomDrawn(int at, long key, long first, int count)
        && at == nextEvent()
        && key == processInstanceKey)
      outcome.causes.set(outcome.causes.size() - 1, new RandomDrawn(at, key, first, count + 1));
    else outcome.causes.add(new RandomDrawn(nextEvent(), processInstanceKey, seed, 1));
  }

  private @Nullable TurnCause last() {
    return outcome.causes.isEmpty() ? null : outcome.causes.getLast();
  }

  private int nextEvent() {
    return outcome.events.size();
  }
}
