package io.skep.adapter.tracing;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What Skep's own keys say of tracing. They count before `OTEL_*` variables and `otel.*` system
/// properties, which say the rest.
///
/// @param endpoint the receiver's address without `/v1/traces`, `null` if it is not set
/// @param protocol `http/protobuf` or `grpc`, `null` if it is not set
/// @param ratio 0 to 1, of the instances without a caller's decision; `null` if it is not set
/// @param resource attributes of this broker, unless `OTEL_RESOURCE_ATTRIBUTES` has others
/// @param queueBytes how much heap spans may take while they wait
public record TracingSettings(
    @Nullable String endpoint,
    @Nullable String protocol,
    @Nullable Double ratio,
    Map<String, String> resource,
    long queueBytes) {}
