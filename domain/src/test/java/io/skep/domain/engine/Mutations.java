package io.skep.domain.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.json.JsonObject;
import io.skep.domain.json.JsonReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/// Changes an exported instance as a careless person or a faulty reader might.
final class Mutations {
  private static final List<String> VALUES =
      List.of(
          "null",
          "true",
          "0",
          "1",
          "2",
          "-1",
          "2147483647",
          "1e30",
          "\"\"",
          "\"x\"",
          "[]",
          "{}",
          "[{}]");

  /// Members that exports seldom or never have.
  private static final Map<String, List<String>> RARE = new LinkedHashMap<>();

  static {
    RARE.put(
        "state",
        texts(
            "BEFORE ACTIVATING ACTIVE DONE COMPLETING AFTER TERMINATING FAILED ACTIVATED ERROR_THROWN"));
    RARE.put(
        "step",
        texts(
            "TAKE_FLOW BEGIN_SCOPE ENTER_EVENT ENTER_ELEMENT COMPLETE CONTINUE_LISTENERS CONTINUE_TASK CONTINUE_AD_HOC CONTINUE_LOOP RETRY TERMINATE TERMINATE_EMPTIED"));
    RARE.put(
        "kind",
        texts("BPMN_ELEMENT START_LISTENER END_LISTENER CANCEL_LISTENER COMPLETING_LISTENER"));
    RARE.put("afterEndings", texts("CONTINUE ASK_WORKER TERMINATE"));
    RARE.put(
        "incidents",
        List.of("[{}]", "[{},{}]", "[{\"defersEvents\":true}]", "[{\"stopsSteps\":true}]"));
    RARE.put("listener", List.of("0", "1", "2"));
    for (String flag :
        List.of("suspended", "outputsMapped", "counted", "conditionMet", "readsAgain"))
      RARE.put(flag, List.of("true"));
    for (String part : List.of("job", "userTask", "multiInstance", "occurredWith"))
      RARE.put(part, List.of("{}"));
  }

  private final SplittableRandom random;

  /// Objects are maps, arrays are lists, and all else is its text.
  private final Map<String, Object> root;

  private final List<Map<String, Object>> objects = new ArrayList<>();
  private final List<List<Object>> arrays = new ArrayList<>();
  private final List<String> elementIds;

  /// @param elementIds of the models
  @SuppressWarnings("unchecked")
  Mutations(JsonObject instance, List<String> elementIds, SplittableRandom random) {
    this.random = random;
    this.elementIds = elementIds;
    root = (Map<String, Object>) read(instance.text(), new JsonReader(instance.text()));
  }

  private static List<String> texts(String words) {
    return List.of(words.replaceAll("\\w+", "\"$0\"").split(" "));
  }

  private Object read(byte[] text, JsonReader in) {
    if (in.peek() == '{') {
      var object = new LinkedHashMap<String, Object>();
      objects.add(object);
      for (in.enter(); in.next(); ) {
        String name = in.name();
        object.put(
            name,
            name.equals("variables") || name.equals("headers") ? whole(text, in) : read(text, in));
      }
      return object;
    }
    if (in.peek() != '[') return whole(text, in);
    var array = new ArrayList<>();
    arrays.add(array);
    for (in.enter(); in.next(); ) array.add(read(text, in));
    return array;
  }

  private static String whole(byte[] text, JsonReader in) {
    int from = in.position();
    in.skip();
    return new String(text, from, in.position() - from, UTF_8);
  }

  /// With up to three changes, and perhaps no longer exact.
  JsonObject changed(String id) {
    if (random.nextBoolean()) root.remove("exact");
    root.put("id", '"' + id + '"');
    for (int left = random.nextInt(1, 4); left > 0; left--) change();
    return EngineFixture.json(write(root));
  }

  private void change() {
    Map<String, Object> object = oneOf(objects);
    if (object.isEmpty()) return;
    String name = oneOf(List.copyOf(object.keySet()));
    Map<String, Object> other = oneOf(objects);
    switch (random.nextInt(10)) {
      case 0, 1 -> object.remove(name);
      case 2 -> object.put(name, oneOf(VALUES));
      case 3 -> other.put(name, write(object.get(name)));
      case 4 ->
          object.computeIfPresent(
              object.containsKey("eventId") ? "eventId" : "elementId",
              (_, _) -> {
                return '"' + oneOf(elementIds) + '"';
              });
      case 5 -> changeArray();
      case 6 -> addStep(object);
      default -> {
        String rare = random.nextBoolean() ? "state" : oneOf(List.copyOf(RARE.keySet()));
        object.put(rare, oneOf(RARE.get(rare)));
        if (random.nextBoolean())
          object
              .keySet()
              .removeAll(List.of("job", "userTask", "timers", "messages", "signals", "children"));
      }
    }
    if (random.nextBoolean()) object.remove("type");
  }

  private void changeArray() {
    List<Object> array = arrays.isEmpty() ? List.of() : oneOf(arrays);
    if (array.isEmpty()) return;
    int at = random.nextInt(array.size());
    if (random.nextBoolean()) array.remove(at);
    else
      oneOf(arrays)
          .add(write(array.get(at)).replaceAll("\"id\":\"\\d+\",?", "").replace(",}", "}"));
  }

  private void addStep(Map<String, Object> at) {
    String step = oneOf(RARE.get("step"));
    String target =
        step.contains("ENTER") || step.contains("BEGIN")
            ? ",\"elementId\":\"%s\"".formatted(oneOf(elementIds))
            : "";
    root.put(
        "steps",
        "[{\"step\":%s,\"at\":%s%s}]".formatted(step, write(at.getOrDefault("id", "0")), target));
  }

  private static String write(Object value) {
    return switch (value) {
      case Map<?, ?> object ->
          object.entrySet().stream()
              .map(member -> "\"%s\":%s".formatted(member.getKey(), write(member.getValue())))
              .collect(Collectors.joining(",", "{", "}"));
      case List<?> array ->
          array.stream().map(Mutations::write).collect(Collectors.joining(",", "[", "]"));
      default -> value.toString();
    };
  }

  private <T> T oneOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
