package io.skep.adapter.export.stream;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.access.MaskedVariables;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import io.skep.domain.json.JsonReader;
import java.util.Arrays;

/// Masks the values of personal variables in a record before an exporter receives it: in variable
/// records, and in every object named `variables` in other records.
public record RecordMasks(MaskedVariables masked) {
  private static final String VARIABLES = "variables";

  /// In a variable record, the value is JSON inside a string.
  private static final byte[] MASK_AS_TEXT = Json.quote(MaskedVariables.MASK_JSON);

  /// Returns the masked record, or the same record if it has nothing to mask.
  public StoredRecord apply(StoredRecord record) {
    if (masked.isEmpty()) return record;
    byte[] text = PackedJson.text(record.value());
    byte[] shown = record.valueType().equals("VARIABLE") ? maskVariable(text) : maskWithin(text);
    return Arrays.equals(shown, text) ? record : record.withValue(shown);
  }

  private byte[] maskVariable(byte[] text) {
    JsonObject variable = JsonObject.ofCanonical(text);
    int name = variable.indexOf("name");
    if (name < 0 || !masked.has(new JsonReader(variable.value(name)).string())) return text;
    var shown = new JsonObject.Builder();
    for (int i = 0; i < variable.size(); i++) {
      if (variable.name(i).equals("value")) shown.append("value", MASK_AS_TEXT);
      else shown.append(variable.name(i), variable, i);
    }
    return shown.build().text();
  }

  private byte[] maskWithin(byte[] json) {
    if (!new String(json, UTF_8).contains('"' + VARIABLES + "\":{")) return json;
    return switch (json[0]) {
      case '{' -> maskMembers(JsonObject.ofCanonical(json));
      case '[' -> maskItems(json);
      default -> json;
    };
  }

  private byte[] maskMembers(JsonObject object) {
    var shown = new JsonObject.Builder();
    for (int i = 0; i < object.size(); i++) {
      byte[] value = object.value(i);
      boolean isVariables = object.name(i).equals(VARIABLES) && value[0] == '{';
      shown.append(
          object.name(i),
          isVariables ? masked.mask(JsonObject.ofCanonical(value)).text() : maskWithin(value));
    }
    return shown.build().text();
  }

  private byte[] maskItems(byte[] array) {
    var shown = new JsonBytes(array.length);
    shown.ascii('[');
    var reader = new JsonReader(array);
    reader.enter();
    while (reader.next()) {
      int start = reader.position();
      reader.skip();
      if (shown.size() > 1) shown.ascii(',');
      byte[] item = maskWithin(Arrays.copyOfRange(array, start, reader.position()));
      shown.raw(item, item.length);
    }
    shown.ascii(']');
    return shown.toBytes();
  }
}
