package io.skep.domain.engine.process.businessid;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.outbox.Mail;
import io.skep.domain.engine.kernel.setting.ClusterSetting;
import io.skep.domain.engine.kernel.setting.SettingRecovery;
import io.skep.domain.engine.kernel.setting.SettingRecovery.Source;
import io.skep.domain.engine.kernel.store.FingerprintIndex;
import io.skep.domain.engine.process.businessid.BusinessIdCommand.ClaimBusinessId;
import io.skep.domain.engine.process.businessid.BusinessIdCommand.CountInstances;
import io.skep.domain.engine.process.businessid.BusinessIdCommand.InstancesCounted;
import io.skep.domain.engine.process.businessid.BusinessIdCommand.SwitchUniqueness;
import io.skep.domain.engine.process.businessid.BusinessIdEvent.UniquenessChanged;
import io.skep.domain.engine.process.slot.SlotTable;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Switches the uniqueness of business IDs on and off. Partition 1 decides and notifies the other
/// partitions. When it is switched on, each partition reports its existing instances to the homes
/// of their IDs, and then reports that it has finished.
public final class UniquenessSwitch {
  /// A purge keeps the setting, and leaves no instance to be counted.
  public static final ClusterSetting<Uniqueness> SETTING =
      ClusterSetting.of("uniqueness", Uniqueness.NEVER, Uniqueness::write, Uniqueness::read)
          .keptByPurge(
              last -> new Uniqueness(last.isOn(), last.epoch(), List.of(), List.of(), List.of()))
          .sentAs(UniquenessSwitch::messages)
          .recoveredBy(SettingRecovery.from(Source.NEWEST, UniquenessSwitch::adopt));

  private UniquenessSwitch() {}

  private static List<Command> messages(Uniqueness known) {
    return known.epoch() > 0
        ? List.of(new SwitchUniqueness(known.isOn(), known.epoch(), 0))
        : List.of();
  }

  private static void adopt(Uniqueness wanted, Turn turn) {
    messages(wanted).forEach(turn::then);
  }

  static void configure(boolean isOn, Turn turn) {
    Uniqueness known = turn.state().claims().uniqueness();
    // During a slot move, the homes cannot know when they have heard of all instances. The leader
    // proposes its setting again afterward.
    if (known.isOn() == isOn || SlotTable.of(turn.state()).move() != null) return;
    var change = new SwitchUniqueness(isOn, known.epoch() + 1, turn.partitionCount());
    Mail.broadcast(List.of(change), turn);
    take(change, turn);
  }

  /// Stops waiting for the partitions above a count. They were removed, so they have no instances
  /// and will not report.
  public static void shrink(int partitionCount, Turn turn) {
    Uniqueness known = turn.state().claims().uniqueness();
    for (int partitionId : known.awaited())
      if (partitionId > partitionCount)
        counted(new InstancesCounted(known.epoch(), partitionId), turn);
  }

  static void take(SwitchUniqueness change, Turn turn) {
    Uniqueness known = turn.state().claims().uniqueness();
    long epoch = change.epoch();
    if (epoch <= known.epoch()) return;
    boolean awaits = change.isOn() && turn.state().partitionId() <= homeCount(turn);
    List<Integer> awaited =
        IntStream.rangeClosed(1, awaits ? change.partitionCount() : 0)
            .filter(
                partitionId -> !known.early().contains(new InstancesCounted(epoch, partitionId)))
            .boxed()
            .toList();
    List<InstancesCounted> early =
        known.early().stream().filter(report -> report.epoch() > epoch).toList();
    goOn(new Uniqueness(change.isOn(), epoch, awaited, early, known.deferred()), turn);
    if (change.isOn()) turn.then(new CountInstances(epoch, Long.MIN_VALUE, 0));
  }

  private static int homeCount(Turn turn) {
    return SlotTable.of(turn.state()).ownerCount(turn.slots());
  }

  /// Counts one instance per step, since each may have to be loaded.
  static void count(CountInstances step, Turn turn) {
    if (turn.state().claims().uniqueness().epoch() != step.epoch()) return;
    FingerprintIndex.Entry next =
        turn.state().elements().detailed().after(step.fingerprint(), step.afterKey());
    if (next == null) {
      var report = new InstancesCounted(step.epoch(), turn.state().partitionId());
      for (int home = 1; home <= homeCount(turn); home++) Mail.deliver(home, report, turn);
      return;
    }
    UniqueIds.count(turn.state().elements().get(next.key()), turn);
    turn.then(new CountInstances(step.epoch(), next.fingerprint(), next.key()));
  }

  static void counted(InstancesCounted report, Turn turn) {
    Uniqueness known = turn.state().claims().uniqueness();
    if (report.epoch() < known.epoch()) return;
    List<Integer> awaited = known.awaited();
    List<InstancesCounted> early = known.early();
    if (report.epoch() > known.epoch()) early = and(early, report);
    else awaited = awaited.stream().filter(id -> id != report.partitionId()).toList();
    goOn(new Uniqueness(known.isOn(), known.epoch(), awaited, early, known.deferred()), turn);
  }

  static void defer(ClaimBusinessId claim, Turn turn) {
    Uniqueness known = turn.state().claims().uniqueness();
    turn.append(new UniquenessChanged(-1, deferring(known, and(known.deferred(), claim))));
  }

  /// Stores the new state, and processes the deferred claims once no partition is awaited.
  private static void goOn(Uniqueness next, Turn turn) {
    turn.append(new UniquenessChanged(-1, next.isComplete() ? deferring(next, List.of()) : next));
    if (next.isComplete()) for (ClaimBusinessId claim : next.deferred()) turn.then(claim);
  }

  private static Uniqueness deferring(Uniqueness of, List<ClaimBusinessId> claims) {
    return new Uniqueness(of.isOn(), of.epoch(), of.awaited(), of.early(), claims);
  }

  private static <T> List<T> and(List<T> list, T last) {
    return Stream.concat(list.stream(), Stream.of(last)).toList();
  }
}
