package io.skep.camunda7.api;

import io.skep.api.model.ProcessInstance;
import io.skep.spring.transaction.Command;
import io.skep.spring.transaction.Receipt;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Surrounds each command that a service sends or stores. The test support waits here.
public interface SendInterceptor {
  /// Calls `send` once on the current thread, and returns its result.
  Receipt send(Command command, Supplier<Receipt> send);

  /// Precedes each read, and may refuse it with an exception.
  ///
  /// @param call such as `TaskQuery.list`; empty for a command that selects its receivers
  /// @param named returns the instances that the read names; null if it names none
  default void beforeRead(String call, @Nullable Supplier<List<ProcessInstance>> named) {}

  /// The same, and says whether the read is needed to repair a failed step, or for other work.
  default void beforeRead(
      String call, boolean ignoresFailures, @Nullable Supplier<List<ProcessInstance>> named) {
    beforeRead(call, named);
  }
}
