package io.skep.adapter.config.keys;

import io.skep.adapter.config.Key;
import io.skep.adapter.config.value.ValueType;
import io.skep.domain.engine.process.usertask.listener.GlobalListener;
import io.skep.domain.engine.process.usertask.listener.ListenerSource;
import io.skep.domain.engine.process.usertask.listener.TaskStep;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Keys for global listeners of user tasks.
public final class ListenerKeys {
  private static final String EVENTS = "eventtypes";

  public static final Key<List<GlobalListener>> USER_TASK =
      Key.optional(
          "camunda.cluster.global-listeners.user-task",
          new ValueType<>(
              "tree",
              "for each listener id, type and event-types (creating, assigning, updating,"
                  + " completing, canceling or all), and optionally retries (3), after-non-global"
                  + " (false) and priority (0 to 100; 50): user-task[0].id",
              ListenerKeys::parse,
              ListenerKeys::show),
          "none",
          "Global user task listeners, which apply to all processes. Must be the same on all"
              + " brokers. Listeners created with `/v2/global-task-listeners` also apply, unless a"
              + " configured listener has the same ID. See [listeners](bpmn.md#listeners)");

  public static final List<Key<?>> ALL = List.of(USER_TASK);

  private ListenerKeys() {}

  /// @param text settings below the key, as `0.id=audit`, separated by commas
  private static List<GlobalListener> parse(String text) {
    var byPlace = new TreeMap<Integer, Map<String, List<String>>>();
    String path = "";
    // A list has commas of its own: what follows them has no name.
    for (String part : text.split(",", 0)) {
      int equals = part.indexOf('=');
      if (equals > 0) path = part.substring(0, equals);
      int dot = path.indexOf('.');
      if (dot <= 0 || !path.substring(0, dot).matches("\\d{1,4}"))
        throw new IllegalArgumentException();
      String name = path.substring(dot + 1).replaceFirst("^(" + EVENTS + ")\\.\\d+$", "$1");
      byPlace
          .computeIfAbsent(Integer.valueOf(path.substring(0, dot)), _ -> new TreeMap<>())
          .computeIfAbsent(name, _ -> new ArrayList<>())
          .add(part.substring(equals + 1).strip());
    }
    var listeners = byPlace.values().stream().map(ListenerKeys::listener).toList();
    var ids = new HashSet<String>();
    for (GlobalListener listener : listeners)
      if (listener.problem() != null || !ids.add(listener.id()))
        throw new IllegalArgumentException();
    return listeners;
  }

  private static GlobalListener listener(Map<String, List<String>> said) {
    String id = "";
    String type = "";
    var steps = new ArrayList<TaskStep>();
    int retries = GlobalListener.RETRIES;
    int priority = GlobalListener.PRIORITY;
    boolean after = false;
    for (var entry : said.entrySet()) {
      String value = String.join(",", entry.getValue());
      switch (entry.getKey()) {
        case "id" -> id = value;
        case "type" -> type = value;
        case EVENTS -> entry.getValue().forEach(each -> steps.add(step(each)));
        case "retries" -> retries = Integer.parseInt(value);
        case "priority" -> priority = Integer.parseInt(value);
        case "afternonglobal" -> after = ValueType.bool().parser().apply(value);
        // Follows from where it stands, as in Zeebe.
        case "source" -> {}
        default -> throw new IllegalArgumentException();
      }
    }
    return new GlobalListener(
        id, steps, type, retries, after, priority, ListenerSource.CONFIGURATION);
  }

  private static TaskStep step(String name) {
    TaskStep step = TaskStep.of(name);
    if (step == null) throw new IllegalArgumentException();
    return step;
  }

  private static String show(List<GlobalListener> listeners) {
    return listeners.stream()
        .map(each -> each.id() + " (" + each.type() + ")")
        .collect(Collectors.joining(", "));
  }
}
