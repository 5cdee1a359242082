package io.skep.camunda7.services;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Gives a new instance the variables that Camunda 7 derived from the authenticated user.
@FunctionalInterface
public interface StartVariables {
  /// Returns the caller's variables with those that it has not set. Sends no request unless there
  /// is a definition key.
  ///
  /// @param processId null if the start names a version
  /// @param definitionKey null for the latest version
  Map<String, JsonNode> addTo(
      Map<String, JsonNode> given, @Nullable String processId, @Nullable String definitionKey);
}
