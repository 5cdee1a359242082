package io.skep.domain.engine.process.job.secret;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import io.skep.domain.json.JsonReader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// A string within variables into which a model has put references to secrets. The whole string is
/// stored, because a secret must not be inserted if the rest of it, such as the host of a URL, has
/// been changed.
///
/// @param path the variable's name, then names of members or indexes of items
/// @param json the string as canonical JSON, with its quotes
/// @param slots ascending, in bytes of `json` as UTF-8
public record SecretPlace(List<String> path, String json, List<SecretSlot> slots) {

  /// The place of a text that an expression has given.
  ///
  /// @param references ascending, in characters of the text
  public static SecretPlace of(List<String> path, String text, List<SecretSlot> references) {
    var slots = new ArrayList<SecretSlot>();
    int chars = 0;
    int bytes = 1;
    for (SecretSlot reference : references) {
      bytes += Json.quote(text.substring(chars, reference.at())).length - 2;
      chars = reference.at();
      slots.add(new SecretSlot(reference.name(), bytes, reference.length()));
    }
    return new SecretPlace(
        List.copyOf(path), new String(Json.quote(text), UTF_8), List.copyOf(slots));
  }

  /// Whether a value that is assigned to a target replaces this text.
  public boolean isReplacedBy(List<String> target) {
    int common = Math.min(path.size(), target.size());
    return path.subList(0, common).equals(target.subList(0, common));
  }

  /// The byte offset of this string in the variables' JSON; -1 if the path has another value.
  int findIn(JsonObject variables) {
    byte[] all = variables.text();
    var reader = new JsonReader(all);
    for (String step : path) if (!enter(reader, step)) return -1;
    int at = reader.position();
    byte[] own = json.getBytes(UTF_8);
    int end = Math.min(all.length, at + own.length);
    return Arrays.equals(all, at, end, own, 0, own.length) ? at : -1;
  }

  private static boolean enter(JsonReader reader, String step) {
    boolean isObject = reader.peek() == '{';
    if (!isObject && reader.peek() != '[') return false;
    reader.enter();
    for (int i = 0; reader.next(); i++) {
      if (step.equals(isObject ? reader.name() : Integer.toString(i))) return true;
      reader.skip();
    }
    return false;
  }
}
