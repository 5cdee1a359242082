package io.skep.adapter.connector.job;

import io.skep.adapter.connector.core.Redaction;
import io.skep.domain.engine.Feature;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import org.jspecify.annotations.Nullable;

/// What a connector is given for one job.
///
/// @param input with its secrets filled in and its functions evaluated
/// @param redaction the connector registers further credentials here
/// @param headers the job's headers
/// @param progress the connector reports the server's responses here
/// @param rule the connector sends every request through it
/// @param job as it was activated: also with variables that the model does not declare, and without
///   the secrets and functions of [#input]
/// @param rules those of the job's process version
/// @param step is used only for the job of an ad-hoc sub-process
public record Work(
    long jobKey,
    String tenantId,
    Input input,
    Redaction redaction,
    Room room,
    JsonObject headers,
    CallProgress progress,
    FailureRule rule,
    ActivatedJob job,
    ModelRules rules,
    AdHocStep step) {

  /// The same job with another input.
  public Work with(Input other) {
    return new Work(
        jobKey, tenantId, other, redaction, room, headers, progress, rule, job, rules, step);
  }

  /// Whether null texts, errors within a response and incomplete responses fail the job. Under the
  /// rules of release 0.4, the model deals with them itself.
  public boolean isStrict() {
    return rules.has(Feature.CONNECTOR_FAILURE_RULE);
  }

  /// A header of the job, `null` if it has none of this name.
  public @Nullable String header(String name) {
    return header(headers, name);
  }

  static @Nullable String header(JsonObject headers, String name) {
    for (int i = 0; i < headers.size(); i++) {
      if (!headers.name(i).equalsIgnoreCase(name)) continue;
      byte[] value = headers.value(i);
      return value[0] == '"' ? Json.unquote(value) : null;
    }
    return null;
  }
}
