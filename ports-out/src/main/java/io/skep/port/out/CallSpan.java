package io.skep.port.out;

import io.skep.domain.engine.kernel.trace.TraceContext;
import org.jspecify.annotations.Nullable;

/// The span of one request that a connector has sent to another host. It contains no secret.
///
/// @param parentSpanId the span of the job's element
/// @param startMs epoch milliseconds by the gateway's clock, as is the end
/// @param status the status code of an HTTP response; 0 if there is none
/// @param error the type of the failure; `null` if the request succeeded
public record CallSpan(
    TraceContext context,
    long parentSpanId,
    Job job,
    Request request,
    long startMs,
    long endMs,
    int status,
    @Nullable String error) {

  /// The job for which the request was sent.
  public record Job(
      long key, String type, String tenantId, long processInstanceKey, String elementId) {}

  /// The operation and the server of the request.
  ///
  /// @param operation the span's name, which for HTTP is the method
  /// @param scheme in lower case, such as `https` or `smtp`
  public record Request(String operation, String scheme, String host, int port) {}
}
