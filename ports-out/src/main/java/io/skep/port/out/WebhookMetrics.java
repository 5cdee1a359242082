package io.skep.port.out;

/// Receives the metrics of a gateway's webhooks. Called on any thread; must be cheap.
@FunctionalInterface
public interface WebhookMetrics {

  /// Records a response to a webhook request.
  ///
  /// @param bpmnProcessId of the process that holds the context; empty if none is known. The
  ///   context itself is not reported, because it may be the webhook's only protection
  /// @param status the HTTP status code
  /// @param nanos since the request's headers arrived
  void answered(String bpmnProcessId, int status, long nanos);
}
