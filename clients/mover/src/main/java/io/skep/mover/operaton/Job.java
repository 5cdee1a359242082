package io.skep.mover.operaton;

import static io.skep.mover.operaton.EngineApi.text;

import com.fasterxml.jackson.databind.JsonNode;

/// Work of the engine's job executor: a timer, or an asynchronous continuation. The first component
/// is an item of `/job`.
///
/// @param definition an item of `/job-definition`; a missing node if the job has none
record Job(JsonNode told, JsonNode definition) {
  String id() {
    return text(told, "id");
  }

  String executionId() {
    return text(told, "executionId");
  }

  String activityId() {
    return text(definition, "activityId");
  }

  String type() {
    return text(definition, "jobType");
  }

  /// Such as `async-before`, or `CYCLE: R4/PT1H`.
  String configuration() {
    return text(definition, "jobConfiguration");
  }

  boolean isContinuation() {
    return type().equals("async-continuation");
  }

  boolean isTimer() {
    return type().startsWith("timer-");
  }

  /// Where the token of a continuation stands.
  Activity.State state() {
    return configuration().equals("async-after") ? Activity.State.AFTER : Activity.State.BEFORE;
  }
}
