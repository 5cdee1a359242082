package io.skep.port.out;

import java.util.List;
import java.util.Optional;

/// The newest lines that this process has logged.
@FunctionalInterface
public interface RecentLog {
  /// The lines, oldest first; empty if the process belongs to another program, which has its own
  /// log. From any thread.
  Optional<List<String>> lines();
}
