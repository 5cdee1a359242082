package io.skep.gateway.task;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.skep.domain.engine.Rejection;
import io.skep.domain.json.JsonObject;
import io.skep.domain.json.JsonReader;
import io.skep.domain.search.QueryRejectedException;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.Hit;
import io.skep.port.in.query.Tasks.MemberUpdate;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Sets single members of variables and keeps all others, for callers who cannot read them. No
/// message quotes a value.
final class MemberUpdates {
  private MemberUpdates() {}

  /// The variables that were sent, and the whole new value of each variable that has updates.
  ///
  /// @param current the variables that the updates name, whole, as far as they exist
  /// @throws QueryRejectedException if a variable is sent both ways, or a path leads through
  ///   something that is neither an object, `null`, absent, nor an existing item of a list
  static JsonObject apply(List<MemberUpdate> updates, List<Hit> current, JsonObject sent) {
    var before = new HashMap<String, byte[]>();
    for (Hit each : current)
      before.put(
          VariableFields.NAME.of(each),
          requireNonNull(VariableFields.VALUE.of(each)).getBytes(UTF_8));
    Map<String, byte[]> all = members(sent);
    for (MemberUpdate update : updates) {
      String name = update.path().getFirst();
      if (sent.indexOf(name) >= 0) {
        throw new QueryRejectedException(
            Rejection.Reason.INVALID_ARGUMENT,
            "Expected either the variable '%s' or updates of its members, but there are both"
                .formatted(name));
      }
      all.put(name, set(all.getOrDefault(name, before.get(name)), update, 1));
    }
    return object(all);
  }

  /// @param value what the first `depth` steps of the path lead to, `null` if it is absent
  private static byte[] set(byte @Nullable [] value, MemberUpdate update, int depth) {
    if (depth == update.path().size()) return update.value().getBytes(UTF_8);
    if (value != null && value[0] == '[') return setItem(value, update, depth);
    Map<String, byte[]> members;
    if (value == null || value[0] == 'n') members = new LinkedHashMap<>();
    else if (value[0] == '{') members = members(JsonObject.ofCanonical(value));
    else throw noPlace(update, depth);
    String name = update.path().get(depth);
    members.put(name, set(members.get(name), update, depth + 1));
    return object(members).text();
  }

  private static byte[] setItem(byte[] list, MemberUpdate update, int depth) {
    var reader = new JsonReader(list);
    reader.enter();
    for (int index = 0; reader.next(); index++) {
      int from = reader.position();
      reader.skip();
      if (!update.path().get(depth).equals(Integer.toString(index))) continue;
      int to = reader.position();
      var out = new ByteArrayOutputStream();
      out.write(list, 0, from);
      out.writeBytes(set(Arrays.copyOfRange(list, from, to), update, depth + 1));
      out.write(list, to, list.length - to);
      return out.toByteArray();
    }
    throw noPlace(update, depth);
  }

  private static QueryRejectedException noPlace(MemberUpdate update, int depth) {
    return new QueryRejectedException(
        Rejection.Reason.INVALID_STATE,
        "Expected '%s' to be an object, or a list with the item '%s', but it is not. Replace the whole variable instead"
            .formatted(
                String.join(".", update.path().subList(0, depth)), update.path().get(depth)));
  }

  private static Map<String, byte[]> members(JsonObject object) {
    var members = new LinkedHashMap<String, byte[]>();
    for (int i = 0; i < object.size(); i++) members.put(object.name(i), object.value(i));
    return members;
  }

  private static JsonObject object(Map<String, byte[]> members) {
    return JsonObject.of(List.copyOf(members.keySet()), List.copyOf(members.values()));
  }
}
