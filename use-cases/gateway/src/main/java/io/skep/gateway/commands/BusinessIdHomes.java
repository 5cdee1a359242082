package io.skep.gateway.commands;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.port.out.Clock;
import org.jspecify.annotations.Nullable;

/// Routes an instance creation directly to the partition that owns its business ID, while business
/// IDs must be unique. A gateway has no setting for that: it learns it when a partition redirects a
/// creation, and forgets it after a minute.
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

  /// The owning partition for a request, or `null` if any partition will do.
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
