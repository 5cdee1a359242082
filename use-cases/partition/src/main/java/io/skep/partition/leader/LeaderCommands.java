package io.skep.partition.leader;

import io.skep.domain.cluster.Routing;
import io.skep.domain.cluster.layout.Recovery;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.State;
import io.skep.domain.engine.admin.backup.BackupCommand.SkipKeys;
import io.skep.domain.engine.admin.directory.DirectoryCommand.ConfigureGroupNames;
import io.skep.domain.engine.admin.directory.DirectoryCommand.PageDirectory;
import io.skep.domain.engine.admin.directory.GroupNaming;
import io.skep.domain.engine.admin.recovery.RecoveryCommand;
import io.skep.domain.engine.admin.recovery.RecoveryMark;
import io.skep.domain.engine.admin.recovery.RepairWork;
import io.skep.domain.engine.admin.slot.SlotWork;
import io.skep.domain.engine.process.businessid.BusinessIdCommand;
import io.skep.domain.engine.process.deployment.UpgradeOrigin;
import io.skep.domain.engine.process.slot.SlotTable;
import io.skep.domain.engine.process.usertask.listener.GlobalListenerCommand.ConfigureGlobalListeners;
import io.skep.partition.log.ClusterLogicVersion;
import io.skep.partition.log.Pending;
import io.skep.partition.log.Sequencer;
import io.skep.partition.state.PartitionOrigin;
import io.skep.port.in.PartitionSettings;
import io.skep.port.out.Clock;
import io.skep.port.out.LogCodec;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;

/// Proposes the commands that a leader issues itself, such as moving slots and applying the
/// broker's settings. Refused commands are retried while the replica is the leader.
public final class LeaderCommands implements LeaderDuty {
  private static final long RETRY_MS = 100;

  private final int partitionId;
  private final PartitionSettings settings;
  private final boolean hasBackupStore;
  private final LogCodec codec;
  private final Clock clock;
  private final Scheduler scheduler;
  private final Sequencer sequencer;
  private final ClusterLogicVersion logic;
  private volatile boolean moving;
  private volatile SlotWork slotWork = new SlotWork();
  private boolean wereSlotsMoving;
  private volatile boolean repairing;
  private RepairWork repairWork = new RepairWork();

  /// The ID of the recovery that this leader has to begin or continue, 0 if there is none.
  private long recoveryId;

  public LeaderCommands(
      int partitionId,
      PartitionSettings settings,
      boolean hasBackupStore,
      LogCodec codec,
      Clock clock,
      Scheduler scheduler,
      Sequencer sequencer,
      ClusterLogicVersion logic) {
    this.partitionId = partitionId;
    this.settings = settings;
    this.hasBackupStore = hasBackupStore;
    this.codec = codec;
    this.clock = clock;
    this.scheduler = scheduler;
    this.sequencer = sequencer;
    this.logic = logic;
  }

  /// Resets the flags, because no command of an earlier leadership is still in flight.
  @Override
  public void prepare(Engine engine) {
    moving = false;
    slotWork = new SlotWork();
    repairing = false;
    repairWork = new RepairWork();
  }

  /// Proposes a command, and retries it while this replica is the leader if it is refused or has to
  /// wait until all brokers are upgraded.
  public void propose(Command command, Reply.Listener listener) {
    sequencer.submit(pending(command, listener));
  }

  /// The command that must precede all others of this leadership, or `null` if there is none.
  public Pending first(Engine engine, PartitionOrigin origin) {
    State state = engine.state();
    Recovery recovery = origin.recovery();
    recoveryId = recovery == null ? 0 : recovery.id();
    if (recovery != null && recovery.id() != RecoveryMark.of(state).id())
      return pending(
          new RecoveryCommand.BeginRecovery(
              recovery.id(), recovery.forks().size(), recovery.activePartitions()),
          _ -> {});
    long restoredId = origin.restoredId();
    if (restoredId > state.backupMark().restoredId())
      return pending(new SkipKeys(restoredId), _ -> {});
    // The store cannot say which keys a lost partition used after its last backup, or before its
    // first one.
    boolean isNew = Routing.counterOf(engine.lastKey()) == origin.base();
    return hasBackupStore && isNew ? pending(new SkipKeys(SkipKeys.NEW_PARTITION), _ -> {}) : null;
  }

  private Pending pending(Command command, Reply.Listener listener) {
    byte[] encoded = codec.encode(command);
    Reply.Listener retrying =
        reply -> {
          boolean isLeft = reply instanceof Reply.Refused || logic.refusal(command) != null;
          if (isLeft && sequencer.isLeading()) {
            scheduler.schedule(RETRY_MS, () -> propose(command, listener));
          } else {
            listener.onReply(reply);
          }
        };
    return new Pending(command, encoded, null, retrying, false, clock.nanoTime());
  }

  /// Proposes commands to continue the slot moves and repairs that turns have left unfinished. At
  /// most one command of each kind is in flight.
  public void goOn(Engine engine) {
    RecoveryMark recovery = RecoveryMark.of(engine.state());
    // Partitions may disagree about the phase of a move until they have reconciled.
    if (recovery.isDone() && (recoveryId == 0 || recoveryId == recovery.id())) moveSlots(engine);
    repair(engine.state());
  }

  private void repair(State state) {
    Command next = repairing ? null : repairWork.next(state);
    if (next == null) return;
    repairing = true;
    propose(next, _ -> repairing = false);
  }

  private void moveSlots(Engine engine) {
    boolean areSlotsMoving = SlotTable.of(engine.state()).move() != null;
    if (wereSlotsMoving && !areSlotsMoving) configureUniqueness(engine.state());
    wereSlotsMoving = areSlotsMoving;
    Command next = moving ? null : slotWork.next(engine);
    if (next == null) return;
    moving = true;
    proposeSlotWork(next, slotWork);
  }

  /// Repeats a rejected command, because the move relies on each of its commands. A command of an
  /// earlier leadership is neither repeated nor awaited.
  @SuppressWarnings("ReferenceEquality") // each lead has its own object
  private void proposeSlotWork(Command command, SlotWork of) {
    if (of != slotWork || !sequencer.isLeading()) return;
    sequencer.submit(
        new Pending(
            command,
            codec.encode(command),
            null,
            reply -> {
              if (!(reply instanceof Reply.Answered(Answer.Done _)))
                scheduler.schedule(RETRY_MS, () -> proposeSlotWork(command, of));
              else if (of == slotWork) moving = false;
            },
            false,
            clock.nanoTime()));
  }

  /// Applies this broker's configured global listeners to all partitions. Later changes by clients
  /// last until the next leadership begins.
  public void configureListeners(State state) {
    if (partitionId != Routing.DEPLOYMENT_PARTITION) return;
    var configured = settings.globalListeners();
    var known = state.globalListeners().configured();
    if (known.size() != configured.size() || !known.containsAll(configured))
      propose(new ConfigureGlobalListeners(configured), _ -> {});
  }

  /// Applies this broker's setting for the names of candidate groups to all partitions.
  public void configureGroupNames(State state) {
    if (partitionId == Routing.DEPLOYMENT_PARTITION
        && GroupNaming.isOutdated(settings.resolvesGroupNames(), state))
      propose(new ConfigureGroupNames(settings.resolvesGroupNames()), _ -> {});
  }

  /// Records the rules that the partition has run. An idle partition would otherwise do that only
  /// with its next command.
  public void reportUpgrade(State state) {
    Command report = UpgradeOrigin.report(state.logicVersion());
    if (report != null) propose(report, _ -> {});
  }

  /// Converts identity data of an earlier release.
  public void pageDirectory(State state) {
    if (state.directory().awaitsPaging()) propose(new PageDirectory(), _ -> {});
  }

  /// Applies this broker's setting for unique business IDs to all partitions.
  public void configureUniqueness(State state) {
    if (partitionId == Routing.DEPLOYMENT_PARTITION
        && state.claims().uniqueness().isOn() != settings.uniqueBusinessIds())
      propose(new BusinessIdCommand.ConfigureUniqueness(settings.uniqueBusinessIds()), _ -> {});
  }
}
