package io.skep.port.out;

/// What a gateway reports of its webhooks. Called on any thread; must be cheap.
@FunctionalInterface
public interface WebhookMetrics {

  /// A request was answered.
  ///
  /// @param bpmnProcessId of the process that holds the context; empty if none is known. Not the
  ///   context itself, which may be all that guards a webhook
  /// @param status of HTTP
  /// @param nanos since its head arrived
  void answered(String bpmnProcessId, int status, long nanos);
}
