package io.skep.api;

import com.fasterxml.jackson.databind.JsonNode;

/// The codes of problems that these clients handle on their own. `openapi.yaml` lists all codes.
public enum ProblemCode {
  HISTORY_DISABLED,
  INSTANCE_CANCELED,
  JOB_LEASED,
  UNMAPPED_ELEMENT;

  /// Whether the body of a refusal has this code.
  public boolean isCodeOf(JsonNode problem) {
    return name().equals(problem.path("code").asText());
  }
}
