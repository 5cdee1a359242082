package io.skep.api;

import com.fasterxml.jackson.databind.JsonNode;

/// The codes of problems that these clients handle on their own. `openapi.yaml` lists all codes.
public enum ProblemCode {
  HISTORY_DISABLED,
  INSTANCE_CANCELED,
  JOB_LEASED,
  UNMAPPED_ELEMENT,
  UPGRADE_PENDING;

  /// Whether the body of a refusal has this code, or means the same on a server without codes.
  public boolean isCodeOf(JsonNode problem) {
    if (problem.has("code")) return name().equals(problem.path("code").asText());
    return FrozenTexts.codeOf(problem.path("detail").asText()) == this;
  }
}
