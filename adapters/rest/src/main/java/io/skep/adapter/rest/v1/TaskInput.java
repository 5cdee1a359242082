package io.skep.adapter.rest.v1;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import io.skep.adapter.rest.http.JsonBody;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import io.skep.http.JsonWriter;
import io.skep.port.in.query.Worklist.Wanted;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;

/// Reads the variables in requests of Tasklist: those that are sent, and those that are asked for.
final class TaskInput {
  private static final JsonFactory STRICT = new JsonFactory();

  private TaskInput() {}

  /// The list `variables` as one object. Of a name that comes twice the last value counts.
  ///
  /// @throws Problem if a value is no JSON
  static JsonObject variables(JsonBody body) {
    var values = new LinkedHashMap<String, byte[]>();
    for (JsonBody each : body.children("variables")) {
      byte[] value = json(each);
      if (!isOneValue(value))
        throw each.unreadable("value", "JSON as text, such as \"25\" or \"\\\"Ada\\\"\"");
      values.put(each.neededText("name"), value);
    }
    byte[] whole = JsonObject.of(List.copyOf(values.keySet()), List.copyOf(values.values())).text();
    // Read as the variables of any other command are: with the same limits, into canonical form.
    return JsonBody.parse(new JsonWriter().open().json("variables", whole).close().bytes())
        .object("variables");
  }

  /// The text in `value`. The JavaScript SDK sends numbers and booleans as they are.
  static byte[] json(JsonBody variable) {
    byte[] value = variable.value("value");
    if (value == null) throw variable.missing("value");
    return value[0] == '"' ? Json.unquote(value).getBytes(UTF_8) : value;
  }

  /// Strictly, so that no text can end its variable and begin another.
  private static boolean isOneValue(byte[] json) {
    try (JsonParser parser = STRICT.createParser(json)) {
      if (parser.nextToken() == null) return false;
      parser.skipChildren();
      return parser.nextToken() == null;
    } catch (IOException _) {
      return false;
    }
  }

  /// What `includeVariables` asks for, and some more names.
  ///
  /// @param more whose values are wanted whole
  static Wanted wanted(JsonBody body, List<String> more) {
    var names = new ArrayList<>(more);
    var cut = new HashSet<String>();
    for (JsonBody each : body.children("includeVariables")) {
      String name = each.neededText("name");
      names.add(name);
      if (!each.bool("alwaysReturnFullValue", false)) cut.add(name);
    }
    return new Wanted(names, name -> !cut.contains(name));
  }
}
