package io.skep.gateway.commands;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.port.out.Clock;
import org.jspecify.annotations.Nullable;

/// Sends creations straight to the home of their business id while ids are unique. A gateway has no
/// setting for that: it learns it from a partition that redirects one, and forgets it after a
/// while.
final class BusinessIdHomes {
  private static final long REMEMBERED_NANOS = 60_000_000_000L;

  private final Clock clock;
  private volatile boolean wasRedirected;
  private volatile long redirectedAtNanos;

  BusinessIdHomes(Clock clock) {
    this.clock = clock;
  }

  void noteRedirection() {
    redirectedAtNanos = clock.nanoTime();
    wasRedirected = true;
  }

  /// The home for a request, `null` if any partition will do.
  @Nullable PartitionChoice choiceFor(PartitionRequest request) {
    if (!wasRedirected || clock.nanoTime() - redirectedAtNanos > REMEMBERED_NANOS) return null;
    return request instanceof Command command
            && command.itself() instanceof CreateProcessInstance create
            && create.details() != null
            && !create.details().businessId().isEmpty()
        ? new PartitionChoice.OfCorrelationKey(create.details().businessId())
        : null;
  }
}
