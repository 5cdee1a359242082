package io.skep.bootstrap.replay.recorder;

import static io.skep.bootstrap.replay.recorder.Reflection.call;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// An event, an answer or the summary of a turn, in a form that is comparable across releases.
///
/// @param type the simple name of its class, for an answer with a prefix
/// @param values by the paths of record components, such as `origin.place.key`
public record Result(String type, Map<String, String> values) {
  static final Class<?> COMMAND = Reflection.type("domain.engine.Command");

  private static final Class<?> EVENT = Reflection.type("domain.engine.Event");
  private static final String TURN = "Turn";
  private static final String ANSWER = "Answer.";

  /// Of a larger turn, only the summary and the answers are kept.
  private static final int MAX_EVENTS = 300;

  /// A longer value is replaced by its length and hash code.
  private static final int MAX_CHARACTERS = 200;

  /// Components that are derived from a deployed file.
  private static final Set<String> MODELS = Set.of("model", "condition", "namesSecrets");

  /// The results of the command that an engine of any release has just run.
  ///
  /// @param digest an `OutcomeDigest`, or `null` in a release without one
  public static List<Result> allOf(Object engine, Object outcome, Object digest) {
    var events = (List<?>) call(outcome, "events");
    var turn = new Result(TURN, new LinkedHashMap<>());
    turn.add("position", call(engine, "position"));
    turn.add("nextDueAtMs", call(engine, "nextDueAtMs"));
    turn.add("hasBacklog", call(engine, "hasBacklog"));
    turn.add("hasFault", call(outcome, "fault") != null);
    if (digest != null) {
      call(digest, "add", events, call(engine, "position"));
      turn.add("digest", call(digest, "take"));
    }
    var results = new ArrayList<Result>();
    Object answer = call(outcome, "answer");
    if (answer != null) results.add(of(ANSWER, answer));
    for (Object reply : (List<?>) call(outcome, "replies"))
      results.add(of(ANSWER, call(reply, "answer")));
    if (events.size() <= MAX_EVENTS) for (Object event : events) results.add(of("", event));
    results.add(turn);
    return results;
  }

  /// The names of all events of the release on the class path.
  public static Set<String> eventTypes() {
    return Reflection.recordsOf(EVENT).keySet();
  }

  static Result parse(String[] fields) {
    var values = new LinkedHashMap<String, String>();
    for (int i = 1; i < fields.length; i++) {
      int equals = fields[i].indexOf('=');
      values.put(fields[i].substring(0, equals), fields[i].substring(equals + 1));
    }
    return new Result(fields[0], values);
  }

  /// Whether it is neither an answer nor a summary.
  public boolean isEvent() {
    return !type.equals(TURN) && !type.startsWith(ANSWER);
  }

  private static Result of(String prefix, Object value) {
    var result = new Result(prefix + value.getClass().getSimpleName(), new LinkedHashMap<>());
    result.addComponents("", value);
    return result;
  }

  private void addComponents(String prefix, Object owner) {
    String ownerType = owner.getClass().getSimpleName();
    for (var component : Reflection.componentsOf(owner.getClass())) {
      String name = component.getName();
      if (MODELS.contains(name) || (ownerType.equals("Place") && name.equals("definition")))
        continue;
      Object value = Reflection.invoke(component.getAccessor(), owner);
      if (name.equals("document") && Reflection.has(owner, "member", 0)) {
        add(prefix + "name", call(value, "name", call(owner, "member")));
        add(prefix + "value", call(value, "value", call(owner, "member")));
      } else if (value != null && component.getType().getSimpleName().equals("Element")) {
        add(prefix + name, call(value, "id"));
      } else if (value == null && component.getType() == String.class) {
        // Up to release 0.5, the missing name of a decision was null.
        add(prefix + name, "");
      } else if (!name.equals("member") || !(value instanceof Integer)) {
        add(prefix + name, value);
      }
    }
  }

  private void add(String path, Object value) {
    switch (value) {
      case null -> put(path, "null");
      case String _, Number _, Boolean _, Enum<?> _ -> put(path, value.toString());
      case byte[] bytes -> put(path, new String(bytes, UTF_8));
      case List<?> list -> {
        put(path + ".size", Integer.toString(list.size()));
        for (int i = 0; i < Math.min(list.size(), 20); i++) add(path + "." + i, list.get(i));
      }
      case Record _ -> {
        if (COMMAND.isInstance(value)) put(path, value.getClass().getSimpleName());
        addComponents(path + ".", value);
      }
      default -> {
        if (value.getClass().getSimpleName().equals("JsonObject")) put(path, value.toString());
      }
    }
  }

  private void put(String path, String text) {
    boolean isPlain = text.length() <= MAX_CHARACTERS && text.chars().allMatch(c -> c >= ' ');
    String stored = isPlain ? text : text.length() + "#" + text.hashCode();
    // A lone surrogate does not survive the file's encoding.
    values.put(path, new String(stored.getBytes(UTF_8), UTF_8));
  }

  @Override
  public String toString() {
    var line = new StringBuilder(type);
    values.forEach((path, value) -> line.append('\t').append(path).append('=').append(value));
    return line.toString();
  }
}
