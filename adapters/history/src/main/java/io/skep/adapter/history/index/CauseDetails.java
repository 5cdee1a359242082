package io.skep.adapter.history.index;

import static java.util.stream.Collectors.joining;

import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Builds a JSON object for [io.skep.domain.view.CauseFields#DETAILS]. It omits what is empty or
/// false, and keys that are not set.
final class CauseDetails {
  /// `null` while the object is empty, as it is for most causes.
  private @Nullable StringBuilder text;

  CauseDetails text(String name, String value) {
    if (!value.isEmpty()) Json.appendQuoted(member(name), value);
    return this;
  }

  CauseDetails number(String name, long value) {
    member(name).append(value);
    return this;
  }

  CauseDetails date(String name, long epochMs) {
    return text(name, Instant.ofEpochMilli(epochMs).toString());
  }

  CauseDetails key(String name, long key) {
    return key > 0 ? text(name, Long.toString(key)) : this;
  }

  CauseDetails flag(String name, boolean value) {
    if (value) member(name).append(true);
    return this;
  }

  /// Adds variables, under the only name to which masks apply.
  CauseDetails variables(JsonObject variables) {
    if (!variables.isEmpty()) member("variables").append(variables);
    return this;
  }

  CauseDetails texts(String name, List<String> values) {
    if (values.isEmpty()) return this;
    StringBuilder to = member(name);
    for (int i = 0; i < values.size(); i++)
      Json.appendQuoted(to.append(i == 0 ? '[' : ','), values.get(i));
    to.append(']');
    return this;
  }

  CauseDetails keys(String name, List<Long> keys) {
    return texts(name, keys.stream().map(String::valueOf).toList());
  }

  <T> CauseDetails objects(String name, List<T> items, Function<T, CauseDetails> object) {
    if (!items.isEmpty()) member(name).append(array(items.stream().map(object).toList()));
    return this;
  }

  static String array(List<CauseDetails> objects) {
    return objects.stream()
        .map(each -> each.text == null ? "{}" : each.text + "}")
        .collect(joining(",", "[", "]"));
  }

  private StringBuilder member(String name) {
    text = text == null ? new StringBuilder("{") : text.append(',');
    return text.append('"').append(name).append("\":");
  }

  @Nullable String textOrNull() {
    return text == null ? null : text + "}";
  }
}
