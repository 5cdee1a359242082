package io.skep.camunda7.api;

import io.skep.spring.transaction.Command;
import io.skep.spring.transaction.Receipt;
import java.util.function.Supplier;

/// Surrounds each command that a service sends or stores. The test support waits here.
public interface SendInterceptor {
  /// Calls `send` once on the current thread, and returns its result.
  Receipt send(Command command, Supplier<Receipt> send);
}
