package io.skep.domain.engine.kernel.trace;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.kernel.setting.SettingChanged;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Applies the leader's tracing configuration to all replicas of a partition.
///
/// @param sampling `null` switches tracing off
public record ConfigureTracing(@Nullable Sampling sampling) implements Command {
  private static final CommandKind KIND = CommandKind.ofMembers();

  @Override
  public CommandKind kind() {
    return KIND;
  }

  /// The event that puts the configuration into effect.
  public SettingChanged<Optional<Sampling>> change() {
    return new SettingChanged<>(-1, Sampling.SETTING, Optional.ofNullable(sampling));
  }
}
