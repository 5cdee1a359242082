package io.skep.domain.engine.kernel.trace;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.kernel.setting.ClusterSetting;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Decides which process instances have their spans recorded.
///
/// @param followsParent whether the sampling decision of a caller's trace overrides the bound
/// @param bound a trace is sampled if the magnitude of its ID's last eight bytes is below this; 0
///   for none, [Long#MAX_VALUE] for all
public record Sampling(boolean followsParent, long bound) {
  /// Empty while tracing is off. It is not distributed: each leader proposes its own configuration.
  public static final ClusterSetting<Optional<Sampling>> SETTING =
      ClusterSetting.of("tracing", Optional.empty(), Sampling::write, Sampling::read)
          .keptByPurge(sampling -> sampling);

  private static void write(Optional<Sampling> sampling, StateWriter out) {
    out.writeBoolean(sampling.isPresent());
    sampling.ifPresent(on -> out.writeBoolean(on.followsParent).writeLong(on.bound));
  }

  private static Optional<Sampling> read(StateReader in) {
    return in.readBoolean()
        ? Optional.of(new Sampling(in.readBoolean(), in.readLong()))
        : Optional.empty();
  }

  /// Samples a share of all traces: the same traces as OpenTelemetry's Java SDK at that ratio.
  ///
  /// @param ratio 0 to 1
  public static Sampling of(boolean followsParent, double ratio) {
    return new Sampling(followsParent, (long) (ratio * 0x1p63));
  }

  /// Whether an instance of this trace is sampled.
  ///
  /// @param parent `null` if the instance begins the trace
  public boolean takes(long traceLow, @Nullable TraceContext parent) {
    if (followsParent && parent != null) return parent.isSampled();
    return bound == Long.MAX_VALUE || (traceLow < bound && traceLow > -bound);
  }
}
