package io.skep.partition.leader;

import io.skep.domain.engine.Engine;
import io.skep.domain.engine.Outcome;
import io.skep.domain.engine.kernel.trace.ConfigureTracing;
import io.skep.domain.engine.kernel.trace.Sampling;
import io.skep.domain.engine.process.trace.EndedSpan;
import io.skep.partition.log.Withheld;
import io.skep.port.out.SpanSink;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Applies the leader's tracing settings to its partition, and passes the spans of the entries that
/// this leader has proposed to the span sink. An entry is proposed only once, so neither a replay
/// nor another leader sends its spans again.
public final class SpanPublisher implements LeaderDuty {
  private final @Nullable SpanSink sink;
  private final LeaderCommands commands;
  private final Withheld withheld;

  /// @param sink `null` if this broker does not trace
  public SpanPublisher(@Nullable SpanSink sink, LeaderCommands commands, Withheld withheld) {
    this.sink = sink;
    this.commands = commands;
    this.withheld = withheld;
  }

  @Override
  public void start(Engine engine) {
    Sampling own = sink == null ? null : sink.sampling();
    if (!Objects.equals(own, engine.state().sampling()))
      commands.propose(new ConfigureTracing(own), _ -> {});
  }

  /// Takes the outcome of a command that this member has proposed, while its entry is applied.
  public void publish(Outcome outcome) {
    SpanSink to = sink;
    if (to == null || outcome.spans().isEmpty()) return;
    // Copy the list, because the engine reuses it.
    List<EndedSpan> spans = List.copyOf(outcome.spans());
    withheld.add(() -> to.accept(spans));
  }
}
