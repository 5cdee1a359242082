package io.skep.domain.engine.admin.recovery;

import static java.util.Objects.requireNonNull;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Feature;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.admin.backup.Backups;
import io.skep.domain.engine.admin.recovery.RecoveryCommand.AdoptSetting;
import io.skep.domain.engine.admin.recovery.RecoveryCommand.AlignDefinitions;
import io.skep.domain.engine.admin.recovery.RecoveryCommand.BeginRecovery;
import io.skep.domain.engine.admin.recovery.RecoveryCommand.BeginRepair;
import io.skep.domain.engine.admin.recovery.RecoveryCommand.CheckSubscription;
import io.skep.domain.engine.admin.recovery.RecoveryCommand.MailResumed;
import io.skep.domain.engine.admin.recovery.RecoveryCommand.RecoveryFinished;
import io.skep.domain.engine.admin.recovery.RecoveryCommand.RepairRows;
import io.skep.domain.engine.admin.recovery.RecoveryCommand.ReportRecovery;
import io.skep.domain.engine.admin.recovery.RecoveryCommand.RequestDefinitions;
import io.skep.domain.engine.admin.recovery.RecoveryCommand.ResumeMail;
import io.skep.domain.engine.admin.recovery.RecoveryCommand.SettleCorrelation;
import io.skep.domain.engine.admin.recovery.RecoveryMark.Reports;
import io.skep.domain.engine.admin.recovery.RecoveryMark.Stage;
import io.skep.domain.engine.admin.scale.Scaling;
import io.skep.domain.engine.kernel.outbox.Mail;
import io.skep.domain.engine.kernel.setting.SettingChanged;
import io.skep.domain.engine.process.deployment.DefinitionRepairs;
import io.skep.domain.engine.process.deployment.DeploymentCommand;
import io.skep.domain.engine.process.deployment.rollout.Rollouts;
import io.skep.domain.engine.process.job.quota.Quotas;
import io.skep.domain.engine.process.message.SubscriptionRepairs;
import io.skep.domain.engine.process.queue.Lags;
import java.util.HashSet;
import java.util.List;

/// Reconciles the partitions after a forced recovery. See ADR 80.
///
/// 1. Each pair of partitions finds out which of its messages have arrived ([ResumedMail]).
/// 2. Each partition reports the definitions and settings that partition 1 has lost.
/// 3. Partition 1 distributes the result, and each partition repairs its subscriptions.
public final class Recoveries {
  private static final int COORDINATOR = Routing.DEPLOYMENT_PARTITION;

  /// How many keys of definitions go into one message.
  private static final int KEYS_PER_MESSAGE = 10_000;

  private Recoveries() {}

  /// Runs a command of a recovery. Messages of an earlier recovery that was interrupted do nothing.
  public static void process(RecoveryCommand command, Turn turn) {
    RecoveryMark mark = RecoveryMark.of(turn.state());
    switch (command) {
      case BeginRecovery begin -> {
        if (begin.recoveryId() != mark.id()) begin(begin, mark, turn);
      }
      case ResumeMail resume -> ResumedMail.resume(resume, mark, turn);
      case MailResumed(long id, int from) -> {
        if (id == mark.id()) resumed(from, mark, turn);
      }
      case AlignDefinitions align -> {
        if (align.recoveryId() == mark.id()) align(align, turn);
      }
      case RequestDefinitions(int partitionId, List<Long> keys) ->
          DefinitionRepairs.send(keys, partitionId, turn);
      case ReportRecovery report -> {
        if (report.recoveryId() == mark.id()) collect(report, mark, turn);
      }
      case AdoptSetting(SettingValue setting) -> {
        if (!isCoordinator(turn)) SettingRepairs.adopt(setting, turn);
        else if (mark.stage() == Stage.EXCHANGING)
          SettingRepairs.withholdLost(setting, mark.keysUpTo(), turn);
      }
      case BeginRepair(long id) -> {
        if (id == mark.id()) beginRepair(mark, turn);
      }
      case RepairRows(List<Long> keys) -> {
        if (mark.stage() == Stage.REPAIRING) repair(keys, mark, turn);
      }
      case CheckSubscription check -> RowRepairs.check(check, turn);
      case SettleCorrelation(long key, long messageKey, boolean wasDelivered) ->
          SubscriptionRepairs.settle(key, messageKey, wasDelivered, turn);
      case RecoveryFinished(long id, int partitionId) -> {
        if (id == mark.id()) mark.with(mark.reports().without(partitionId)).save(turn);
      }
    }
  }

  /// Whether a client's command must wait until partition 1 has the definitions and settings that
  /// it has lost.
  public static boolean delays(Command command, State state) {
    return RecoveryMark.of(state).stage() == Stage.EXCHANGING && canDelay(command);
  }

  /// Whether [#delays] would delay this command during a recovery.
  public static boolean canDelay(Command command) {
    return command.kind().isOfClients()
        && (command instanceof DeploymentCommand || SettingRepairs.concerns(command));
  }

  private static void begin(BeginRecovery command, RecoveryMark before, Turn turn) {
    // No deployment has been accepted since an interrupted exchange began.
    long keysUpTo = before.stage() == Stage.EXCHANGING ? before.keysUpTo() : turn.lastKey();
    List<MailPeer> peers = ResumedMail.begin(command, before, keysUpTo, turn);
    var reports =
        new Reports(
            command.activePartitions(),
            isCoordinator(turn) ? idsOf(peers) : List.of(),
            0,
            List.of());
    var mark =
        new RecoveryMark(
            command.recoveryId(), Stage.EXCHANGING, !before.isDone(), keysUpTo, peers, 0, reports);
    turn.append(new SettingChanged<>(Backups.leap(turn), RecoveryMark.SETTING, mark));
    Scaling.setOwnCount(command.partitionCount(), turn);
    if (peers.isEmpty()) distribute(mark, turn);
  }

  private static List<Integer> idsOf(List<MailPeer> peers) {
    return peers.stream().map(MailPeer::partitionId).toList();
  }

  private static boolean isCoordinator(Turn turn) {
    return turn.state().partitionId() == COORDINATOR;
  }

  private static void resumed(int from, RecoveryMark before, Turn turn) {
    RecoveryMark mark = before.with(requireNonNull(before.peer(from)).resumed());
    mark.save(turn);
    if (!isCoordinator(turn) && mark.peers().stream().allMatch(MailPeer::isResumed))
      report(mark, turn);
  }

  private static void report(RecoveryMark mark, Turn turn) {
    State state = turn.state();
    // Otherwise a staged version would be the default there until the settings are chosen.
    if (!Rollouts.of(state).isEmpty())
      Mail.send(COORDINATOR, new AdoptSetting(SettingValue.in(state, Rollouts.SETTING)), turn);
    DefinitionRepairs.send(
        DefinitionRepairs.keys(mark.keysUpTo(), Long.MAX_VALUE, Integer.MAX_VALUE, state),
        COORDINATOR,
        turn);
    // The numbers of an interrupted recovery do not show who is ahead.
    long surplus = mark.wasInterrupted() ? 0 : requireNonNull(mark.peer(COORDINATOR)).surplus();
    // An added partition may also lack a definition because it had not received it yet.
    if (surplus > 0 && state.partitionId() <= turn.slots().initialPartitions())
      sendKeys(mark, mark.keysUpTo(), COORDINATOR, turn);
    List<SettingValue> settings = surplus > 0 ? SettingRepairs.reported(turn) : List.of();
    Mail.send(
        COORDINATOR, new ReportRecovery(mark.id(), state.partitionId(), surplus, settings), turn);
  }

  private static void sendKeys(RecoveryMark mark, long upToKey, int partitionId, Turn turn) {
    for (long after = 0; after < upToKey; ) {
      List<Long> keys = DefinitionRepairs.keys(after, upToKey, KEYS_PER_MESSAGE, turn.state());
      long last = keys.size() < KEYS_PER_MESSAGE ? upToKey : keys.getLast();
      Mail.send(partitionId, new AlignDefinitions(mark.id(), after, last, keys), turn);
      after = last;
    }
  }

  private static void align(AlignDefinitions other, Turn turn) {
    var kept = new HashSet<>(other.keys());
    for (long key :
        DefinitionRepairs.keys(other.afterKey(), other.upToKey(), Integer.MAX_VALUE, turn.state()))
      if (!kept.contains(key)) DefinitionRepairs.delete(key, turn);
    List<Long> lost = DefinitionRepairs.missing(other.keys(), turn.state());
    if (!isCoordinator(turn) && !lost.isEmpty())
      Mail.send(COORDINATOR, new RequestDefinitions(turn.state().partitionId(), lost), turn);
  }

  private static void collect(ReportRecovery report, RecoveryMark before, Turn turn) {
    Reports reports = before.reports().without(report.partitionId());
    if (report.surplus() > reports.surplus())
      reports = reports.preferring(report.surplus(), report.settings());
    RecoveryMark mark = before.with(reports);
    if (reports.awaited().isEmpty()) distribute(mark, turn);
    else mark.save(turn);
  }

  private static void distribute(RecoveryMark mark, Turn turn) {
    Reports reports = mark.reports();
    for (SettingValue setting : SettingRepairs.chosen(reports.settings(), turn)) {
      Mail.broadcast(List.of(new AdoptSetting(setting)), turn);
      SettingRepairs.adopt(setting, turn);
    }
    // A partition that is being activated gets its definitions a few at a time.
    for (int id = COORDINATOR + 1; id <= reports.activePartitions(); id++)
      sendKeys(mark, Long.MAX_VALUE, id, turn);
    Mail.broadcast(List.of(new BeginRepair(mark.id())), turn);
    mark.with(reports.awaiting(idsOf(mark.peers())).preferring(0, List.of())).save(turn);
    turn.then(new BeginRepair(mark.id()));
  }

  private static void beginRepair(RecoveryMark mark, Turn turn) {
    Quotas.forgetReports(turn);
    if (turn.has(Feature.WHOLE_CAUSES)) Lags.announce(turn);
    if (idsOf(mark.peers()).stream().anyMatch(mark::disagreesWith)) mark.repairing(0).save(turn);
    else finish(mark, turn);
  }

  private static void repair(List<Long> keys, RecoveryMark mark, Turn turn) {
    if (keys.isEmpty()) {
      finish(mark, turn);
      return;
    }
    for (long key : keys) RowRepairs.repair(key, mark, turn);
    mark.repairing(keys.getLast()).save(turn);
  }

  private static void finish(RecoveryMark mark, Turn turn) {
    mark.done().save(turn);
    if (!isCoordinator(turn))
      Mail.send(COORDINATOR, new RecoveryFinished(mark.id(), turn.state().partitionId()), turn);
  }
}
