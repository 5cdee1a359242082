package io.skep.camunda7.api;

/// Thrown when the application calls a method of the engine's API that Skep does not support. The
/// message names the alternative. A job that fails with it raises an incident without retries.
public final class UnsupportedCallException extends UnsupportedOperationException {
  private static final long serialVersionUID = 1;

  /// Creates the exception.
  ///
  /// @param call such as `DelegateExecution.getSuperExecution`
  /// @param alternative one or more sentences
  public UnsupportedCallException(String call, String alternative) {
    super(call + " is not supported on Skep. " + alternative);
  }
}
