package io.skep.domain.engine.operation.transfer;

import io.skep.domain.engine.Rejection;
import io.skep.domain.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The result of exporting a running instance: the instance, or why the export was refused.
///
/// @param tenantId of the instance; empty if there is no such instance
/// @param processIds of the instance and its called instances, as far as the export got
/// @param instance empty if the export was refused
/// @param refusal `null` on success. `INVALID_STATE` is temporary, so the caller can retry
public record Export(
    String tenantId, List<String> processIds, JsonObject instance, @Nullable Rejection refusal) {}
