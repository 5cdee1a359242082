package io.skep.adapter.connector.job;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.connector.core.InputException;
import java.util.List;

/// Refuses inputs that a connector would otherwise ignore.
public final class KnownInputs {
  private KnownInputs() {}

  /// Checks that a context sets no other members than these.
  ///
  /// @throws InputException naming the first other member that has a value
  public static void check(Input input, String... names) {
    for (var member : input.fields().properties()) {
      if (List.of(names).contains(member.getKey()) || !isSet(member.getValue())) continue;
      throw new InputException(
          "Expected only supported inputs, but '%s%s' is set: remove it. Supported here are: %s"
              .formatted(input.path(), member.getKey(), String.join(", ", names)));
    }
  }

  /// Whether a value is more than what a template writes for empty fields.
  public static boolean isSet(JsonNode value) {
    if (value.isContainerNode()) return value.valueStream().anyMatch(KnownInputs::isSet);
    return !value.isNull() && !value.isMissingNode() && !value.asText().isEmpty();
  }
}
