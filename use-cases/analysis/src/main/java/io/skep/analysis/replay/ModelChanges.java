package io.skep.analysis.replay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.skep.analysis.memory.AnalysisMemory.Share;
import io.skep.analysis.past.NotReplayable;
import io.skep.analysis.replay.Trace.Evaluated;
import io.skep.analysis.replay.Trace.Move;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.expression.DecisionModel;
import io.skep.domain.expression.ModelPart;
import io.skep.domain.expression.ModelPart.Kind;
import io.skep.domain.expression.ProcessReader;
import io.skep.port.in.query.InstanceReplays.Change;
import io.skep.port.in.query.InstanceReplays.ChangeType;
import io.skep.port.in.query.InstanceReplays.Outcome;
import io.skep.port.in.query.InstanceReplays.PartKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Where the changed files differ from the default versions of one tenant, and which of these
/// places two runs have reached.
///
/// All methods throw [NotReplayable] if the changes do not fit into the memory.
final class ModelChanges {
  /// A change, and its text in the response.
  private static final int ENTRY_BYTES = 500;

  /// The name of an element with its ID, apart from the characters of the name.
  private static final int LABEL_BYTES = 150;

  /// A part that a run can reach.
  ///
  /// @param id for a rule, its position
  record Place(PartKind kind, String modelId, String id) {
    static Place ofModel(PartKind kind, String id) {
      return new Place(kind, id, id);
    }

    static Place of(ModelPart part) {
      String id = part.kind() == Kind.RULE ? Integer.toString(part.position()) : part.id();
      return new Place(PartKind.valueOf(part.kind().name()), part.modelId(), id);
    }

    static Place of(Address at) {
      boolean isProcess = at.elementId().equals(at.processId());
      return new Place(
          isProcess ? PartKind.PROCESS : PartKind.ELEMENT, at.processId(), at.elementId());
    }
  }

  /// @param before where a run in the default versions tests it; `null` if only the other run can
  /// @param after the same for a run in the files
  private record Entry(Change change, @Nullable Place before, @Nullable Place after) {}

  private final DefaultVersions defaults;
  private final ProcessReader reader;
  private final Share memory;
  private final Map<String, byte[]> forms;
  private final List<Entry> entries = new ArrayList<>();
  private final Map<Place, List<Settings.Changed>> settings = new HashMap<>();

  /// The forms among the files that elements link to.
  private final Map<Place, String> formIds = new HashMap<>();

  /// The processes whose elements are in [#settings] and [#formIds].
  private final Set<String> knownProcesses = new HashSet<>();

  private final Map<String, Map<String, String>> labelsByProcess = new HashMap<>();

  ModelChanges(ChangedFiles files, DefaultVersions defaults, ProcessReader reader, Share memory) {
    this.defaults = defaults;
    this.reader = reader;
    this.memory = memory;
    forms = files.forms();
    for (int i = 0; i < files.files().size(); i++) {
      byte[] content = files.files().get(i).content();
      switch (files.readings().get(i)) {
        case ProcessReader.Readable file -> {
          List<ModelPart> parts = reader.parts(content);
          for (ProcessModel process : file.processes()) addProcess(process.bpmnProcessId(), parts);
        }
        case ProcessReader.Decisions(DecisionModel model, _) ->
            addDecisions(model, reader.parts(content), files.decisionIds());
        case ProcessReader.Document form -> addForm(form.id(), content);
        case ProcessReader.Unreadable _ -> {}
      }
    }
  }

  private List<ModelPart> partsOf(byte @Nullable [] file) {
    return file == null ? List.of() : reader.parts(file);
  }

  private static List<ModelPart> ofModel(String id, List<ModelPart> parts) {
    return parts.stream().filter(part -> part.modelId().equals(id)).toList();
  }

  private void addProcess(String id, List<ModelPart> file) {
    List<ModelPart> before = ofModel(id, partsOf(defaults.process(id)));
    List<ModelPart> after = ofModel(id, file);
    addSettings(id, before, after);
    addModel(before, after);
    addLabels(id, before, after);
  }

  private Map<String, String> addLabels(String id, List<ModelPart> before, List<ModelPart> after) {
    Map<String, String> labels = ElementLabels.labelsOf(before, after);
    long bytes = labels.values().stream().mapToLong(each -> LABEL_BYTES + 2L * each.length()).sum();
    if (!memory.tryTake(bytes)) throw NotReplayable.tooLarge();
    labelsByProcess.put(id, labels);
    return labels;
  }

  /// See [ElementLabels#labelsOf]. A process that is not among the files is read on first use.
  Map<String, String> labelsIn(String processId) {
    Map<String, String> known = labelsByProcess.get(processId);
    return known != null
        ? known
        : addLabels(processId, ofModel(processId, partsOf(defaults.process(processId))), List.of());
  }

  /// @param givenIds of the decisions in all files
  private void addDecisions(DecisionModel model, List<ModelPart> after, List<String> givenIds) {
    var before = new LinkedHashMap<String, List<ModelPart>>();
    for (DecisionModel.Decision decision : model.decisions())
      if (!before.containsKey(decision.id()))
        byModel(partsOf(defaults.decision(decision.id()))).forEach(before::putIfAbsent);
    byModel(after)
        .forEach(
            (id, parts) -> {
              addModel(before.getOrDefault(id, List.of()), parts);
              before.remove(id);
            });
    before.keySet().removeAll(givenIds);
    before.values().forEach(parts -> add(parts.getFirst(), null));
  }

  private static Map<String, List<ModelPart>> byModel(List<ModelPart> parts) {
    var models = new LinkedHashMap<String, List<ModelPart>>();
    for (ModelPart part : parts)
      models.computeIfAbsent(part.modelId(), _ -> new ArrayList<>()).add(part);
    return models;
  }

  private void addForm(String id, byte[] schema) {
    byte[] before = defaults.form(id);
    if (before != null && Settings.ofForms(before, schema).isEmpty()) return;
    ChangeType type = before == null ? ChangeType.ADDED : ChangeType.CHANGED;
    add(new Change(PartKind.FORM, type, id, id, "", 0), null, Place.ofModel(PartKind.FORM, id));
  }

  /// Parts are matched by ID. A flow or rule with a new ID is matched by its content.
  private void addModel(List<ModelPart> before, List<ModelPart> after) {
    Map<String, ModelPart> old = index(before, ModelPart::id);
    Set<String> ids = index(after, ModelPart::id).keySet();
    Map<String, ModelPart> renamed =
        index(before.stream().filter(part -> !ids.contains(part.id())).toList(), ModelPart::digest);
    int lastPosition = 0;
    for (ModelPart part : after) {
      ModelPart other = old.remove(part.id());
      if (other == null && isFlowOrRule(part)) other = renamed.remove(part.digest());
      if (other != null) old.remove(other.id());
      // The order of rules can decide the result.
      boolean hasMoved =
          other != null && part.kind() == Kind.RULE && other.position() < lastPosition;
      if (other != null) lastPosition = Math.max(lastPosition, other.position());
      if (other == null
          || hasMoved
          || !other.digest().equals(part.digest())
          || (!other.embeddedForm().equals(part.embeddedForm())
              && settings.containsKey(Place.of(part)))) add(other, part);
    }
    old.values().forEach(part -> add(part, null));
  }

  private static Map<String, ModelPart> index(
      List<ModelPart> parts, Function<ModelPart, String> key) {
    var index = new LinkedHashMap<String, ModelPart>();
    parts.forEach(part -> index.put(key.apply(part), part));
    return index;
  }

  private static boolean isFlowOrRule(ModelPart part) {
    return part.kind() == Kind.FLOW || part.kind() == Kind.RULE;
  }

  /// A new condition is also tested by an instance that no longer meets it.
  private void add(@Nullable ModelPart before, @Nullable ModelPart after) {
    ModelPart part = after != null ? after : requireNonNull(before);
    ChangeType type =
        before == null ? ChangeType.ADDED : after == null ? ChangeType.REMOVED : ChangeType.CHANGED;
    add(
        new Change(Place.of(part).kind, type, part.modelId(), part.id(), part.name(), 0),
        before != null && (after == null || isFlowOrRule(part)) ? Place.of(before) : null,
        after == null ? null : Place.of(after));
  }

  private void add(Change change, @Nullable Place before, @Nullable Place after) {
    take(change.name());
    entries.add(new Entry(change, before, after));
  }

  private void take(String text) {
    if (!memory.tryTake(ENTRY_BYTES + 2L * text.length())) throw NotReplayable.tooLarge();
  }

  private void addSettings(String processId, List<ModelPart> before, List<ModelPart> after) {
    Map<String, ModelPart> old = index(before, ModelPart::id);
    for (ModelPart part : after) {
      if (forms.containsKey(part.formId())) formIds.put(Place.of(part), part.formId());
      ModelPart other = old.get(part.id());
      if (other == null) continue;
      var changed = new ArrayList<>(Settings.ofConnectors(other.connector(), part.connector()));
      changed.addAll(changedFields(other, part));
      changed.forEach(each -> take(each.detail()));
      if (!changed.isEmpty()) settings.put(Place.of(part), changed);
    }
    knownProcesses.add(processId);
  }

  private List<Settings.Changed> changedFields(ModelPart before, ModelPart after) {
    if (before.formId().equals(after.formId())
        && before.embeddedForm().equals(after.embeddedForm())
        && !forms.containsKey(after.formId())) return List.of();
    byte[] old = schemaOf(before);
    byte[] now = forms.containsKey(after.formId()) ? forms.get(after.formId()) : schemaOf(after);
    return old == null || now == null ? List.of() : Settings.ofForms(old, now);
  }

  /// `null` if a linked form is not deployed, or the caller may not read it.
  private byte @Nullable [] schemaOf(ModelPart part) {
    return part.formId().isEmpty()
        ? part.embeddedForm().getBytes(UTF_8)
        : defaults.form(part.formId());
  }

  /// A process that is not among the files can link to a form that is.
  private void readLinks(String processId) {
    if (forms.isEmpty() || knownProcesses.contains(processId)) return;
    List<ModelPart> parts = ofModel(processId, partsOf(defaults.process(processId)));
    addSettings(processId, parts, parts);
  }

  /// Each with the count 0.
  List<Change> all() {
    return entries.stream().map(Entry::change).toList();
  }

  /// The differences in the forms and webhooks of the elements that both runs have.
  List<Finding> settingsIn(ElementLabels labels, Trace before, Trace after) {
    var found = new ArrayList<Finding>();
    var seen = new HashSet<Place>();
    for (Address at : after.steps().keySet()) {
      if (!before.steps().containsKey(at) || !seen.add(Place.of(at))) continue;
      readLinks(at.processId());
      for (Settings.Changed each : settings.getOrDefault(Place.of(at), List.of())) {
        String text = "The %s of %s differs.".formatted(each.name(), labels.of(at));
        found.add(Finding.ofValue(at, each.name(), false, text, each.detail()));
      }
    }
    return found;
  }

  /// All that a run has reached in the models of its set, without their [OtherVersions].
  Set<Place> placesIn(Trace trace, ModelSet models) {
    var places = new HashSet<Place>();
    var own = new HashSet<Address>();
    for (Trace.Step step : trace.steps().values()) {
      if (!models.has(step.at().processId(), step.element())) continue;
      own.add(step.at());
      Place place = Place.of(step.at());
      places.add(place);
      readLinks(place.modelId);
      String formId = formIds.get(place);
      if (formId != null) places.add(Place.ofModel(PartKind.FORM, formId));
    }
    for (Move move : trace.moves())
      if (move.flowId() != null && own.contains(move.from()))
        places.add(new Place(PartKind.FLOW, move.from().processId(), move.flowId()));
    for (Evaluated each : trace.evaluated())
      places.add(
          each.rule() == 0
              ? Place.ofModel(PartKind.DECISION, each.decisionId())
              : new Place(PartKind.RULE, each.decisionId(), Integer.toString(each.rule())));
    return places;
  }

  /// Those of [#all] that an instance has reached.
  List<Change> reached(Set<Place> before, Set<Place> after, Runs runs) {
    Set<Place> decided = decidedAgain(runs);
    return entries.stream()
        .filter(
            entry ->
                after.contains(entry.after)
                    || (before.contains(entry.before)
                        && (entry.after == null || decided.contains(entry.before))))
        .map(Entry::change)
        .toList();
  }

  /// The flows and rules of the run in the default versions whose source or decision the run in the
  /// files has also reached. The new conditions of the others were never evaluated.
  private static Set<Place> decidedAgain(Runs runs) {
    Trace after = runs.after().trace();
    Playback.Stop stop = runs.after().stop();
    var sources = new HashSet<Place>();
    for (Address at : after.steps().keySet())
      if (runs.after().isFinal(at)) sources.add(Place.of(at));
    if (stop != null && stop.outcome() == Outcome.NEW_INCIDENT) sources.add(Place.of(stop.at()));
    var places = new HashSet<Place>();
    for (Move move : runs.before().trace().moves())
      if (move.flowId() != null && sources.contains(Place.of(move.from())))
        places.add(new Place(PartKind.FLOW, move.from().processId(), move.flowId()));
    for (Evaluated each : runs.before().trace().evaluated())
      if (after.evaluated().contains(new Evaluated(each.decisionId(), 0)))
        places.add(new Place(PartKind.RULE, each.decisionId(), Integer.toString(each.rule())));
    return places;
  }
}
