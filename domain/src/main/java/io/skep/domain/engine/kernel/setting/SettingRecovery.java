package io.skep.domain.engine.kernel.setting;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Declares how a forced recovery repairs a [ClusterSetting].
///
/// @param source the partition whose value all partitions get
/// @param omittedBy the earlier behavior without the repair; `null` if the setting is always
///   repaired
/// @param adoption gives a partition the chosen value; `null` to replace the stored value
/// @param changes the client commands that wait until partition 1 has the chosen value; `null` if
///   there are none outside `SettingCommand`
public record SettingRecovery<T>(
    Source source,
    @Nullable Replayed omittedBy,
    @Nullable BiConsumer<T, Turn> adoption,
    @Nullable Class<? extends Command> changes) {

  /// Where the value comes from.
  public enum Source {
    /// The partition that has received the most messages that partition 1 has lost, or else
    /// partition 1.
    NEWEST,
    /// Partition 1, for a value that it derives from its other state or does not distribute.
    FIRST_PARTITION,
    /// Each partition keeps its own value.
    NONE
  }

  /// Repairs a setting by storing the value of a source on every partition.
  public static <T> SettingRecovery<T> from(Source source) {
    return new SettingRecovery<>(source, null, null, null);
  }

  /// Repairs a setting whose receivers have to act on the value of the source.
  public static <T> SettingRecovery<T> from(Source source, BiConsumer<T, Turn> adoption) {
    return new SettingRecovery<>(source, null, adoption, null);
  }

  /// Repairs the setting, except in the log entries of releases that had a behavior.
  public SettingRecovery<T> after(Replayed earlier) {
    return new SettingRecovery<>(source, earlier, adoption, changes);
  }

  /// Delays clients' commands of a type, because the chosen value would overwrite their changes.
  public SettingRecovery<T> delaying(Class<? extends Command> commands) {
    return new SettingRecovery<>(source, omittedBy, adoption, commands);
  }
}
