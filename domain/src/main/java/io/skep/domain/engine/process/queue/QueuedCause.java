package io.skep.domain.engine.process.queue;

import io.skep.domain.engine.Command;
import java.util.List;

/// A result, event or request that waits for the earlier causes of its root instance.
///
/// @param steps what it does first
/// @param bytes the size of the request that has brought it; 0 if none has
public record QueuedCause(Moment moment, List<Command> steps, long bytes) {
  /// The same cause with other steps.
  public QueuedCause with(List<Command> others) {
    return new QueuedCause(moment, others, bytes);
  }
}
