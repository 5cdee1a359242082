package io.skep.camunda7.code;

import io.skep.camunda7.api.UnsupportedCallException;

/// The engine's internal class `Context`, whose methods return null without an embedded engine.
final class InternalContext {
  private InternalContext() {}

  /// Throws [UnsupportedCallException] if code has failed because it used such a result.
  static void explain(Exception failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      // Only the JVM's message says where the null came from.
      if (cause instanceof NullPointerException
          && String.valueOf(cause.getMessage()).contains(".engine.impl.context.Context.get")) {
        var unsupported =
            new UnsupportedCallException(
                "The engine's internal class Context",
                "Use execution.getProcessEngineServices(). To recognize the last attempt, count the attempts in a table of your own, in a new transaction.");
        unsupported.initCause(failure);
        throw unsupported;
      }
    }
  }
}
