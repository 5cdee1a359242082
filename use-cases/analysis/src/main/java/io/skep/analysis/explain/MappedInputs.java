package io.skep.analysis.explain;

import static java.util.Objects.requireNonNull;

import io.skep.analysis.explain.Slot.Phase;
import io.skep.analysis.past.ElementRun;
import io.skep.domain.access.MaskedVariables;
import io.skep.domain.engine.process.element.lifecycle.InputMappings;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.MappingStep;
import io.skep.domain.json.JsonEquality;
import io.skep.domain.json.JsonObject;
import io.skep.port.in.query.InstanceExplanations.Evaluated;
import io.skep.port.in.query.InstanceExplanations.Input;
import io.skep.port.in.query.InstanceExplanations.InputState;
import io.skep.port.in.query.InstanceExplanations.Outcome;
import io.skep.port.in.query.InstanceExplanations.Read;
import io.skep.port.in.query.InstanceExplanations.ReadState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Compares the variables that the input mappings of an element have set with what the mappings
/// give now. It reads the same variables as the engine does in a retry with current inputs.
final class MappedInputs {
  private final InstanceView view;
  private final PastScope.Budget values;
  private final ElementRun run;
  private final @Nullable Expression mappings;
  private final List<Slot> slots;
  private final Map<String, Target> targets = new LinkedHashMap<>();

  /// The local variables that the mappings do not see; `null` if they cannot be evaluated again.
  private final @Nullable List<String> hidden;

  /// What is known of one mapped variable.
  private static final class Target {
    /// Its values, oldest first.
    final List<VariableVersion> versions = new ArrayList<>();

    /// The variables that it is computed from, also through earlier mappings.
    final Set<String> sources = new TreeSet<>();

    @Nullable String problem;
    boolean isUnknown;
    boolean isUnrepeatable;
  }

  MappedInputs(InstanceView view, PastScope.Budget values, ElementRun run) {
    this.view = view;
    this.values = values;
    this.run = run;
    slots =
        ElementExplainer.slotsOf(view.models(), run).stream()
            .filter(slot -> slot.phase() == Phase.INPUT)
            .toList();
    Element element = view.models().elementOf(run);
    mappings = element == null ? null : element.node().inputs();
    hidden =
        mappings == null ? null : InputMappings.hiddenOnRepeat(mappings, view.models().loopOf(run));
    for (Slot slot : slots) targets.putIfAbsent(slot.target(), new Target());
    for (VariableVersion each : view.timeline().of(run)) {
      Target target = targets.get(each.name());
      if (target != null) target.versions.add(each);
    }
  }

  /// Whether a mapping sets this variable.
  boolean sets(String name) {
    return targets.containsKey(name);
  }

  /// Whether there are mappings, and they can be evaluated again.
  boolean areRepeatable() {
    return hidden != null;
  }

  /// Marks the result of an input mapping as outdated if its variable got another value later.
  Evaluated checked(Slot slot, Evaluated evaluated) {
    MappingStep mapping = slot.mapping();
    Target target = slot.phase() == Phase.INPUT ? targets.get(slot.target()) : null;
    if (mapping == null || target == null || evaluated.result() == null) return evaluated;
    byte[] json = target.versions.size() < 2 ? null : values.of(target.versions.getLast());
    if (json == null) return evaluated;
    List<String> path = mapping.target();
    String latest = Reads.text(Reads.valueAt(json, path.subList(1, path.size())));
    if (latest.equals(evaluated.result())) return evaluated;
    var notes = new ArrayList<>(evaluated.notes());
    notes.add("%s was changed later, to %s.".formatted(String.join(".", path), latest));
    return new Evaluated(
        evaluated.label(),
        evaluated.text(),
        evaluated.outcome(),
        evaluated.result(),
        evaluated.problem(),
        evaluated.reads(),
        notes,
        /* isOutdated */ true);
  }

  /// Evaluates the mappings with the latest values.
  List<Input> compare() {
    if (targets.isEmpty()) return List.of();
    Map<String, VariableVersion> visible = view.timeline().visible(run, this::isSource);
    var scope =
        new PastScope(values, visible, view.timeline().lastMs(), view.features().of(run, null));
    boolean isBlocked = !areRepeatable();
    boolean hasMask = false;
    for (Slot slot : slots) {
      Target target = requireNonNull(targets.get(slot.target()));
      addSources(slot, target);
      if (isBlocked) continue;
      Evaluated now = scope.evaluate(slot, null);
      hasMask |= now.outcome() == Outcome.MASKED;
      // The failure may be that of an earlier mapping, which has read the mask instead of a value.
      if (now.outcome() == Outcome.FAILED && !hasMask) target.problem = now.problem();
      target.isUnknown |=
          now.outcome() != Outcome.EVALUATED
              || now.reads().stream().anyMatch(MappedInputs::mayBeUnreadable);
      target.isUnrepeatable |= scope.isUnrepeatable();
      isBlocked = now.outcome() == Outcome.FAILED || now.outcome() == Outcome.NOT_EVALUATED;
    }
    JsonObject result = isBlocked || mappings == null ? null : scope.resultOf(mappings);
    return targets.entrySet().stream()
        .map(each -> input(each.getKey(), each.getValue(), result, visible))
        .toList();
  }

  /// A name can refer to an outer variable, to the target of another mapping, or to parts of both.
  private void addSources(Slot slot, Target target) {
    for (List<String> path : slot.expression().paths()) {
      target.sources.add(path.getFirst());
      Target through = targets.get(path.getFirst());
      if (through == null) continue;
      target.sources.addAll(List.copyOf(through.sources));
      target.isUnknown |= through.isUnknown;
      target.isUnrepeatable |= through.isUnrepeatable;
    }
  }

  private boolean isSource(VariableVersion version) {
    return version.scopeKey() != run.key() || hidden == null || !hidden.contains(version.name());
  }

  /// A cluster variable that the caller may not read looks like one that does not exist.
  private static boolean mayBeUnreadable(Read read) {
    return read.state() == ReadState.MISSING && read.name().startsWith("camunda.vars");
  }

  private Input input(
      String name,
      Target target,
      @Nullable JsonObject result,
      Map<String, VariableVersion> visible) {
    VariableVersion stored = target.versions.isEmpty() ? null : target.versions.getLast();
    var changed = new ArrayList<String>();
    for (String source : target.sources) {
      VariableVersion version = visible.get(source);
      if (stored != null && version != null && stored.since().isBefore(version.since()))
        changed.add(source);
    }
    int index = result == null || target.isUnknown ? -1 : result.indexOf(name);
    byte[] current = result == null || index < 0 ? null : result.value(index);
    InputState state = stateOf(target, stored, current, !changed.isEmpty());
    return new Input(
        name,
        run.key(),
        run.elementId(),
        view.models().titleOf(run),
        state,
        stored == null ? null : shown(target, stored),
        current == null ? null : Reads.text(current),
        state == InputState.CURRENT ? List.of() : changed,
        target.problem);
  }

  /// Like the result of its mapping, a value that derives from a masked one is not shown.
  private String shown(Target target, VariableVersion stored) {
    return target.sources.stream().anyMatch(values::isMasked)
        ? "\"%s\"".formatted(MaskedVariables.MASK)
        : Reads.abbreviated(stored.text());
  }

  private InputState stateOf(
      Target target,
      @Nullable VariableVersion stored,
      byte @Nullable [] current,
      boolean hasChangedSource) {
    if (target.problem != null) return InputState.FAILED;
    byte[] json = stored == null || current == null ? null : values.of(stored);
    if (current == null || (stored != null && json == null))
      return hasChangedSource ? InputState.SOURCE_CHANGED : InputState.UNKNOWN;
    if (json != null && JsonEquality.same(json, current)) return InputState.CURRENT;
    // Without a direct change, a cluster variable or a migration must be the cause.
    boolean isUntouched = target.versions.size() < 2 && !target.isUnrepeatable;
    return hasChangedSource || isUntouched ? InputState.SOURCE_CHANGED : InputState.DIFFERENT;
  }
}
