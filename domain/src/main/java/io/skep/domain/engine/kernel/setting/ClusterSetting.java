package io.skep.domain.engine.kernel.setting;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Feature;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.setting.SettingRecovery.Source;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Declares a value that every partition stores. Once it is listed in `ClusterSettings.ALL`, it is
/// part of snapshots and backups, is sent to added partitions, and is purged.
///
/// @param id names the setting in snapshots and logs, and never changes
/// @param initial the value until the first change
/// @param writer writes the stored form, which `reader` reads
/// @param afterPurge returns the value that remains after a purge
/// @param logicVersions the logic versions in which `DistributeSetting` carries the value; `null`
///   if it never does
/// @param ownMessages the messages that carry the value in other logic versions
/// @param recovery how a forced recovery repairs the setting
/// @param follower acts on a distributed change, and gets the former value; `null` if nothing does
/// @param <T> must implement `equals`, and be immutable because another thread writes the snapshot
public record ClusterSetting<T>(
    String id,
    T initial,
    BiConsumer<T, StateWriter> writer,
    Function<StateReader, T> reader,
    UnaryOperator<T> afterPurge,
    @Nullable IntPredicate logicVersions,
    Function<T, List<Command>> ownMessages,
    SettingRecovery<T> recovery,
    @Nullable BiConsumer<T, Turn> follower) {

  /// Declares a setting that a purge resets. It needs [#since] to be distributed, and
  /// [#recoveredBy] to be repaired.
  public static <T> ClusterSetting<T> of(
      String id, T initial, BiConsumer<T, StateWriter> writer, Function<StateReader, T> reader) {
    return new ClusterSetting<>(
        id,
        initial,
        writer,
        reader,
        _ -> initial,
        null,
        _ -> List.of(),
        SettingRecovery.from(Source.NONE),
        null);
  }

  /// Distributes the setting once all brokers have a feature.
  public ClusterSetting<T> since(Feature needed) {
    return distributedIn(needed::isIn);
  }

  /// Distributes the setting, except in the log entries of releases that had a behavior.
  public ClusterSetting<T> after(Replayed earlier) {
    return distributedIn(logicVersion -> !earlier.isIn(logicVersion));
  }

  private ClusterSetting<T> distributedIn(IntPredicate needed) {
    return new ClusterSetting<>(
        id, initial, writer, reader, afterPurge, needed, ownMessages, recovery, follower);
  }

  /// Keeps the value, or a part of it, through a purge.
  public ClusterSetting<T> keptByPurge(UnaryOperator<T> kept) {
    return new ClusterSetting<>(
        id, initial, writer, reader, kept, logicVersions, ownMessages, recovery, follower);
  }

  /// Distributes the value with other messages than `DistributeSetting`: those that older logs
  /// contain, or those on which the receiver has to act.
  public ClusterSetting<T> sentAs(Function<T, List<Command>> messages) {
    return new ClusterSetting<>(
        id, initial, writer, reader, afterPurge, logicVersions, messages, recovery, follower);
  }

  /// Declares how a forced recovery gives all partitions the same value.
  public ClusterSetting<T> recoveredBy(SettingRecovery<T> repair) {
    return new ClusterSetting<>(
        id, initial, writer, reader, afterPurge, logicVersions, ownMessages, repair, follower);
  }

  /// Has each partition act on a change in the turn that stores it. The function gets the former
  /// value.
  public ClusterSetting<T> followedBy(BiConsumer<T, Turn> action) {
    return new ClusterSetting<>(
        id, initial, writer, reader, afterPurge, logicVersions, ownMessages, recovery, action);
  }
}
