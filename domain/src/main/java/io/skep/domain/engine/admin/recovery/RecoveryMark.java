package io.skep.domain.engine.admin.recovery;

import io.skep.domain.encoding.Numbered;
import io.skep.domain.encoding.RecordForm;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.setting.ClusterSetting;
import io.skep.domain.engine.kernel.setting.SettingChanged;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A partition's progress in its last forced recovery.
///
/// @param id the recovery's ID, 0 if there was none
/// @param wasInterrupted whether the previous recovery had not finished on this partition
/// @param keysUpTo the last key of partition 1 where its log ended; it has lost the definitions
///   with higher keys
/// @param peers the other partitions, until [Stage#DONE]
/// @param repairedUpTo the last key that was checked; see [RepairWork]
public record RecoveryMark(
    long id,
    Stage stage,
    boolean wasInterrupted,
    long keysUpTo,
    List<MailPeer> peers,
    long repairedUpTo,
    Reports reports) {
  private static final RecordForm<RecoveryMark> FORM = RecordForm.of(RecoveryMark.class);

  /// Stored like a cluster setting, but each partition has its own value.
  public static final ClusterSetting<RecoveryMark> SETTING =
      ClusterSetting.of(
          "recovery",
          new RecoveryMark(
              0, Stage.DONE, false, 0, List.of(), 0, new Reports(0, List.of(), 0, List.of())),
          FORM::write,
          FORM::read);

  /// The stages, in their order.
  public enum Stage implements Numbered {
    /// The partitions deliver their remaining messages, and report to partition 1.
    EXCHANGING(1),
    /// The partition checks its subscriptions.
    REPAIRING(2),
    DONE(3);

    private final int number;

    Stage(int number) {
      this.number = number;
    }

    @Override
    public int number() {
      return number;
    }
  }

  /// The reports that partition 1 collects from the other partitions.
  ///
  /// @param activePartitions see [RecoveryCommand.BeginRecovery]
  /// @param awaited the partitions that have not finished their stage
  /// @param surplus the highest reported surplus
  /// @param settings the settings of the partition with that surplus
  public record Reports(
      int activePartitions, List<Integer> awaited, long surplus, List<SettingValue> settings) {
    Reports without(int partitionId) {
      return awaiting(awaited.stream().filter(id -> id != partitionId).toList());
    }

    Reports awaiting(List<Integer> partitionIds) {
      return new Reports(activePartitions, partitionIds, surplus, settings);
    }

    Reports preferring(long higherSurplus, List<SettingValue> itsSettings) {
      return new Reports(activePartitions, awaited, higherSurplus, itsSettings);
    }
  }

  /// The mark of a partition.
  public static RecoveryMark of(State state) {
    return state.settings().get(SETTING);
  }

  /// Whether this partition has finished its part, or has had no recovery.
  public boolean isDone() {
    return stage == Stage.DONE;
  }

  /// Describes what partition 1 is waiting for, as human-readable text; `null` once the recovery
  /// has finished everywhere.
  public @Nullable String waitingFor(long recoveryId) {
    if (id != recoveryId) return "partition 1 to begin the recovery";
    List<Integer> awaited = reports.awaited();
    if (stage == Stage.EXCHANGING) {
      List<Integer> silent =
          peers.stream().filter(peer -> !peer.isResumed()).map(MailPeer::partitionId).toList();
      return "the partitions %s to exchange their messages"
          .formatted(silent.isEmpty() ? awaited : silent);
    }
    if (isDone() && awaited.isEmpty()) return null;
    return "the partitions %s to check their subscriptions"
        .formatted(isDone() ? awaited : List.of(1));
  }

  @Nullable MailPeer peer(int partitionId) {
    return peers.stream().filter(each -> each.partitionId() == partitionId).findAny().orElse(null);
  }

  /// Whether this partition and another one may disagree about a subscription.
  boolean disagreesWith(int partitionId) {
    MailPeer peer = peer(partitionId);
    return peer != null && (wasInterrupted || peer.isAhead() || peer.isBehind());
  }

  RecoveryMark with(MailPeer changed) {
    List<MailPeer> all =
        peers.stream()
            .map(each -> each.partitionId() == changed.partitionId() ? changed : each)
            .toList();
    return new RecoveryMark(id, stage, wasInterrupted, keysUpTo, all, repairedUpTo, reports);
  }

  RecoveryMark with(Reports changed) {
    return new RecoveryMark(id, stage, wasInterrupted, keysUpTo, peers, repairedUpTo, changed);
  }

  RecoveryMark withKeysUpTo(long key) {
    return new RecoveryMark(id, stage, wasInterrupted, key, peers, repairedUpTo, reports);
  }

  RecoveryMark repairing(long upToKey) {
    return new RecoveryMark(id, Stage.REPAIRING, wasInterrupted, keysUpTo, peers, upToKey, reports);
  }

  RecoveryMark done() {
    return new RecoveryMark(id, Stage.DONE, false, 0, List.of(), 0, reports);
  }

  void save(Turn turn) {
    turn.append(new SettingChanged<>(-1, SETTING, this));
  }
}
