package io.skep.domain.engine.operation.transfer;

import io.skep.domain.engine.Tenants;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;

/// Identifies an imported instance. Each ID is imported only once.
///
/// @param source the system that the instance comes from
/// @param id the instance's ID in that system
public record ImportId(String tenantId, String source, String id) {
  /// The most characters of a source or an id.
  public static final int MAX_LENGTH = 256;

  /// Reads the id of an instance without checking it. What is missing or malformed is empty.
  public static ImportId of(JsonObject instance) {
    String tenantId = text(instance, "tenantId");
    return new ImportId(
        tenantId.isEmpty() ? Tenants.DEFAULT : tenantId,
        text(instance, "source"),
        text(instance, "id"));
  }

  private static String text(JsonObject instance, String name) {
    int at = instance.indexOf(name);
    if (at < 0) return "";
    byte[] value = instance.value(at);
    if (value[0] == '"') return Json.unquote(value);
    String number = Given.isNumber((char) value[0]) ? Json.wholeNumber(value) : null;
    return number == null ? "" : number;
  }
}
