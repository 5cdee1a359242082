package io.skep.domain.engine.operation.transfer;

import io.skep.domain.engine.Rejection;
import io.skep.domain.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A running instance that was written down, or why it was not.
///
/// @param tenantId whose it is; empty if there is no such instance
/// @param processIds of it and the instances that it has called, as far as they were seen
/// @param instance empty if it is refused
/// @param refusal `null` if there is none. `INVALID_STATE` passes: ask again
public record Export(
    String tenantId, List<String> processIds, JsonObject instance, @Nullable Rejection refusal) {}
