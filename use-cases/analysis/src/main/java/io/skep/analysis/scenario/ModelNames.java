package io.skep.analysis.scenario;

import io.skep.analysis.scenario.ScenarioResult.Visit;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.element.adhoc.AdHocSubProcess;
import io.skep.domain.engine.process.element.event.TriggeredStartEvent;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.engine.process.element.model.Listener;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.element.task.CallActivity;
import io.skep.domain.engine.process.element.task.DecisionTask;
import io.skep.domain.engine.process.element.task.JobTask;
import io.skep.domain.engine.process.element.task.NativeUserTask;
import io.skep.domain.engine.process.element.task.UserJobTask;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.ModelDescription;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.expression.StaticText;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// What a scenario can refer to in its models. It translates between the IDs that the engine uses
/// and the names that a diagram shows.
public final class ModelNames {
  /// An element, a sequence flow or a process.
  private record Entry(String processId, String id, String name, boolean isFlow) {
    String qualifiedId() {
      return processId + "/" + id;
    }
  }

  /// The constant names of one kind, and whether expressions compute further ones.
  static final class Known {
    final Set<String> names = new TreeSet<>();
    boolean isOpen;

    private void add(Expression name) {
      if (name instanceof StaticText constant) names.add(constant.text());
      else isOpen = true;
    }

    boolean excludes(String name) {
      return !isOpen && !names.contains(name);
    }
  }

  /// Job types, and the elements that have jobs or user tasks, as [Waiting#names] has them.
  final Known work = new Known();

  final Known jobTypes = new Known();
  final Known processes = new Known();
  final Known calledDecisions = new Known();
  final Known messages = new Known();
  final Known signals = new Known();

  private final ScenarioRun.Hints hints;

  /// What each process calls, by its ID.
  private final Map<String, Known> calls = new HashMap<>();

  /// By process ID, where they are available.
  private final Map<String, ModelDescription> described = new HashMap<>();

  /// The processes that a message or a signal can start.
  private final Set<String> triggered = new HashSet<>();

  /// Both maps have each entry with and without `PROCESS/`.
  private final Map<String, Set<Entry>> byId = new LinkedHashMap<>();

  private final Map<String, Set<Entry>> byName = new LinkedHashMap<>();

  /// @param descriptions gives `null` for a file whose names are not available
  public ModelNames(
      ProcessReader reader,
      List<Resource> files,
      Function<Resource, @Nullable ModelDescription> descriptions,
      ScenarioRun.Hints hints) {
    this.hints = hints;
    for (Resource file : files) {
      if (!(reader.read(file.name(), file.content()) instanceof ProcessReader.Readable readable))
        continue;
      ModelDescription description = descriptions.apply(file);
      for (ProcessModel process : readable.processes()) {
        add(process, description == null ? Map.of() : description.names());
        if (description != null) described.put(process.bpmnProcessId(), description);
      }
      addEvents(description, "message", messages);
      addEvents(description, "signal", signals);
    }
  }

  private static void addEvents(@Nullable ModelDescription description, String type, Known known) {
    if (description == null) known.isOpen = true;
    else
      for (ModelDescription.Element element : description.elements().values()) {
        if (!element.type().equals(type)) continue;
        if (element.label().strip().startsWith("=")) known.isOpen = true;
        else known.names.add(element.label());
      }
  }

  private void add(ProcessModel process, Map<String, String> names) {
    String processId = process.bpmnProcessId();
    processes.names.add(processId);
    Known called = calls.computeIfAbsent(processId, _ -> new Known());
    add(new Entry(processId, processId, "", false));
    for (Flow flow : process.flows())
      add(new Entry(processId, flow.id(), plain(names.getOrDefault(flow.id(), "")), true));
    for (Element element : process.elements()) {
      String id = element.id();
      if (Visit.isCounted(element.type()))
        add(new Entry(processId, id, plain(names.getOrDefault(id, "")), false));
      var listeners = new ArrayList<>(element.node().listeners());
      switch (element) {
        case JobTask task -> addWork(processId, id, task.jobType());
        case UserJobTask _ -> addWork(processId, id, StaticText.string(UserJobTask.JOB_TYPE));
        case AdHocSubProcess adHoc when adHoc.work() != null ->
            addWork(processId, id, adHoc.work().jobType());
        case NativeUserTask task -> {
          work.names.addAll(List.of(id, processId + "/" + id));
          listeners.addAll(task.listeners());
        }
        case CallActivity call -> {
          processes.add(call.processId());
          called.add(call.processId());
        }
        case TriggeredStartEvent _ -> triggered.add(processId);
        case DecisionTask task -> calledDecisions.add(task.decisionId());
        default -> {}
      }
      for (Listener listener : listeners) addWork(processId, id + ":listener", listener.jobType());
    }
  }

  private void addWork(String processId, String id, Expression jobType) {
    work.names.addAll(List.of(id, processId + "/" + id));
    work.add(jobType);
    jobTypes.add(jobType);
  }

  private void add(Entry entry) {
    for (String prefix : List.of("", entry.processId() + "/")) {
      byId.computeIfAbsent(prefix + entry.id(), _ -> new LinkedHashSet<>()).add(entry);
      if (!entry.name().isEmpty())
        byName.computeIfAbsent(prefix + entry.name(), _ -> new LinkedHashSet<>()).add(entry);
    }
  }

  /// Of the file that has a process; `null` if it is not available.
  public @Nullable ModelDescription descriptionOf(String processId) {
    return described.get(processId);
  }

  /// Modelers break names into lines, which a scenario need not repeat.
  static String plain(String name) {
    return name.strip().replaceAll("\\s+", " ");
  }

  /// Replaces the name of an element in a worker or step by its ID. IDs, job types and unknown
  /// texts stay as they are.
  ///
  /// @param processId whose elements take precedence
  /// @throws StepFailure if several elements have the name
  String targetOf(String text, String processId) {
    if (work.names.contains(text) || processes.names.contains(text)) return text;
    String name = text.replaceFirst(":(listener|body)$", "");
    return idOf(name, processId, false) + text.substring(name.length());
  }

  /// Like [#targetOf], for a place that takes neither job types nor suffixes.
  String idOf(String text, String processId, boolean includesFlows) {
    if (byId.containsKey(text)) return text;
    List<Entry> found = named(processId + "/" + plain(text), includesFlows);
    if (found.isEmpty()) found = named(plain(text), includesFlows);
    if (found.isEmpty()) return text;
    if (found.size() > 1)
      throw new StepFailure(
          "Expected one element with the name '%s', but there are %d. Use one of the IDs %s"
              .formatted(
                  text, found.size(), Checks.quoted(found.stream().map(this::shortId).toList())));
    return shortId(found.getFirst());
  }

  /// The ID of an element that must belong to one process, without `PROCESS/`.
  String localIdOf(String text, String processId) {
    String id = idOf(text, processId, false);
    return id.startsWith(processId + "/") ? id.substring(processId.length() + 1) : id;
  }

  private List<Entry> named(String name, boolean includesFlows) {
    return byName.getOrDefault(name, Set.of()).stream()
        .filter(entry -> includesFlows || !entry.isFlow())
        .toList();
  }

  private String shortId(Entry entry) {
    return withId(entry.id()).size() == 1 ? entry.id() : entry.qualifiedId();
  }

  private Set<Entry> withId(String id) {
    return byId.getOrDefault(id, Set.of());
  }

  /// Whether one of the accepted processes has `ID` or `PROCESS/ID`.
  boolean has(String id, Predicate<String> processIds) {
    return withId(id).stream().map(Entry::processId).anyMatch(processIds);
  }

  /// The IDs of the processes that can have an instance in a scenario of a process.
  Set<String> runningWith(String processId) {
    var found = new HashSet<>(triggered);
    found.add(processId);
    for (var open = new ArrayDeque<>(found); !open.isEmpty(); ) {
      Known called = calls.getOrDefault(open.remove(), new Known());
      for (String id : called.isOpen ? calls.keySet() : called.names)
        if (found.add(id)) open.add(id);
    }
    return found;
  }

  /// Whether a process has an element that a selector matches.
  boolean has(String processId, Selector selector) {
    return byId.values().stream()
        .flatMap(Set::stream)
        .filter(entry -> !entry.isFlow() && entry.processId().equals(processId))
        .anyMatch(entry -> selector.matches(processId, entry.id(), this));
  }

  /// Empty if the element has none.
  String nameOf(String processId, String id) {
    return withId(processId + "/" + id).stream().map(Entry::name).findFirst().orElse("");
  }

  /// How messages show an element of a process. No two elements of it have the same label.
  public String label(String processId, String id) {
    return labelOr(processId + "/" + id, id);
  }

  /// The name of `ID` or `PROCESS/ID`, with the ID in parentheses if the name is ambiguous.
  String labelOr(String id, String otherwise) {
    if (withId(id).size() != 1) return otherwise;
    Entry entry = withId(id).iterator().next();
    String name = entry.name();
    if (name.isEmpty() || name.equals(entry.id()) || name.equals(Check.HasPath.GAP))
      return otherwise;
    boolean isUnique =
        !byId.containsKey(name)
            && named(entry.processId() + "/" + name, entry.isFlow()).size() == 1;
    return isUnique ? name : "%s (%s)".formatted(name, entry.id());
  }

  /// Suggests an ID or a name of any element.
  String hint(String typed) {
    return hint(typed, byId.keySet());
  }

  /// Suggests one of the known texts, or the name of an element whose ID is among them.
  String hint(String typed, Collection<String> known) {
    var candidates = new TreeSet<>(known);
    for (String id : known) for (Entry entry : withId(id)) candidates.add(entry.name());
    return hints.of(typed, candidates);
  }

  /// Suggests a name that is not an element's.
  String hint(String typed, Known known) {
    return hints.of(typed, known.names);
  }
}
