package io.skep.partition.leader;

import io.skep.domain.engine.Engine;
import io.skep.domain.engine.State;
import io.skep.partition.log.ClusterLogicVersion;
import io.skep.partition.log.Effect;
import io.skep.partition.log.PartitionClock;
import io.skep.partition.log.Sequencer;
import io.skep.partition.state.PartitionOrigin;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Begins and ends a replica's leadership: opens and closes the [Sequencer] for commands, and
/// starts and stops each [LeaderDuty], always in the same order.
public final class Leadership {
  private final PartitionOrigin origin;
  private final Sequencer sequencer;
  private final PartitionClock clock;
  private final ClusterLogicVersion logic;
  private final LeaderCommands commands;
  private final StepContinuer steps;
  private final ScaleWatcher scale;
  private final MailSender mail;
  private final List<LeaderDuty> duties = new ArrayList<>();

  /// Takes the duties that act after each log entry by name, and all others as a list.
  public Leadership(
      PartitionOrigin origin,
      Sequencer sequencer,
      PartitionClock clock,
      ClusterLogicVersion logic,
      LeaderCommands commands,
      StepContinuer steps,
      ScaleWatcher scale,
      MailSender mail,
      List<LeaderDuty> others) {
    this.origin = origin;
    this.sequencer = sequencer;
    this.clock = clock;
    this.logic = logic;
    this.commands = commands;
    this.steps = steps;
    this.scale = scale;
    this.mail = mail;
    duties.addAll(List.of(commands, steps, scale, mail));
    duties.addAll(others);
  }

  /// Begins the leadership. Requires the engine's lock.
  ///
  /// @param announce publishes the new role to the cluster, after the duties have started
  public void start(Engine engine, long term, Runnable announce) {
    for (LeaderDuty duty : duties) duty.prepare(engine);
    clock.goOnFrom(engine.nowMs());
    logic.acted(engine.state().logicVersion());
    sequencer.lead(term, engine.nowMs(), commands.first(engine, origin));
    for (LeaderDuty duty : duties) duty.start(engine);
    // Before clients learn of the leader, so that none of their commands comes first.
    commands.reportUpgrade(engine.state());
    commands.configureUniqueness(engine.state());
    announce.run();
    // A new leader has applied committed entries only.
    continueWork(engine, Effect::release);
    commands.configureListeners(engine.state());
    commands.configureGroupNames(engine.state());
    commands.pageDirectory(engine.state());
  }

  /// Proposes and sends what the state has left to do. To be called with the engine's lock held.
  ///
  /// @param whenCommitted releases an effect once all that is applied is committed
  public void continueWork(Engine engine, Consumer<Effect> whenCommitted) {
    steps.continueIn(engine);
    commands.goOn(engine);
    scale.look(engine, whenCommitted);
    State state = engine.state();
    mail.send(state.mailboxes(), state.backupMark().backupId(), whenCommitted);
  }

  /// Ends the leadership, if any. The sequencer stops first, so that no duty gets new work.
  public void stop() {
    sequencer.follow();
    for (LeaderDuty duty : duties) duty.stop();
  }
}
