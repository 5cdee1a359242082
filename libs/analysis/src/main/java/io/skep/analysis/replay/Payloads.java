package io.skep.analysis.replay;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.analysis.replay.Tracer.Node;
import io.skep.domain.engine.process.camunda7.Camunda7Rules;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.task.DecisionTask;
import io.skep.domain.engine.process.element.task.ScriptTask;
import io.skep.domain.expression.Expression;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Finds the variables of an input among the variable changes that a run has yet to make.
///
/// An update has a time and an element, so it can be assigned directly. A creation has only a key.
/// One command creates its variables with consecutive keys, and such a series is called a group.
record Payloads(Past past, Progress progress) {
  private static final String AD_HOC_ELEMENTS = "adHocSubProcessElements";

  /// @param certain the variables that the input had in any case
  /// @param withGroup also with the next group, as far as the input could have created it
  /// @param isBlocked whether the history shows that another update comes first
  /// @param firstUpdate the number of its first update; [Long#MAX_VALUE] if it has none
  /// @param fallback without the changes that may have another source; `null` if there are none
  record Payload(
      JsonObject certain,
      JsonObject withGroup,
      boolean isBlocked,
      long firstUpdate,
      @Nullable JsonObject fallback) {
    static final Payload NONE = exactly(JsonObject.empty());

    static Payload exactly(JsonObject variables) {
      return new Payload(variables, variables, false, Long.MAX_VALUE, null);
    }

    boolean takesGroup() {
      return withGroup.size() > certain.size();
    }
  }

  /// The variables at the beginning of the remaining items, as far as their keys are consecutive.
  List<Past.Variable> nextGroup() {
    return progress.items.isEmpty() ? List.of() : groupFrom(progress.items.firstKey());
  }

  private List<Past.Variable> groupFrom(long firstKey) {
    var group = new ArrayList<Past.Variable>();
    while (progress.items.get(firstKey + group.size()) instanceof Past.Variable variable)
      group.add(variable);
    return group;
  }

  /// For an input that completes an element's work.
  ///
  /// @param atMs when the element continued, in epoch milliseconds
  Payload ofResult(Node node, long atMs) {
    boolean isMapped = node.element().node().outputs() != null;
    Payload derived = isMapped ? local(node, atMs) : merged(node, atMs);
    JsonObject entered = past.taskEntries.get(progress.elementOf(node).key());
    return entered == null
        ? derived
        : new Payload(entered, entered, derived.isBlocked, derived.firstUpdate, null);
  }

  /// For an input whose variables become local to an element.
  Payload local(Node node, long atMs) {
    if (followsCamunda7(node)) return merged(node, atMs);
    Element element = node.element();
    Payload all = local(node, atMs, name -> isOwnResult(element, name));
    if (all.certain.isEmpty() || element.node().outputs() == null) return all;
    // In a multi-instance activity, an output mapping updates a local variable, as the input does.
    JsonObject rest =
        local(node, atMs, name -> isOwnResult(element, name) || isOutput(element, name)).withGroup;
    return rest.size() == all.withGroup.size()
        ? all
        : new Payload(all.certain, all.withGroup, all.isBlocked, all.firstUpdate, rest);
  }

  private Payload local(Node node, long atMs, Predicate<String> isOfModel) {
    Past.Element element = progress.elementOf(node);
    return collect(
        element,
        atMs,
        nextGroup(),
        variable -> variable.scopeKey() == element.key() ? variable.name() : null,
        scopeKey -> scopeKey == element.key(),
        isOfModel);
  }

  /// For an input whose variables go to the nearest scope that has them, or else to the process.
  Payload merged(Node node, long atMs) {
    Past.Element element = progress.elementOf(node);
    boolean isCamunda7 = followsCamunda7(node);
    return collect(
        element,
        atMs,
        nextGroup(),
        variable -> {
          if (variable.scopeKey() == element.processInstanceKey()) return variable.name();
          return isCamunda7 && variable.scopeKey() == element.key()
              ? Camunda7Rules.LOCAL + variable.name()
              : null;
        },
        scopeKey -> past.sees(element, scopeKey),
        name ->
            isSetByScopes(node, name)
                || (isCamunda7
                    && (isOwnResult(node.element(), name) || isOutput(node.element(), name))));
  }

  /// In such a process, every input sets its variables in the same way.
  private static boolean followsCamunda7(Node node) {
    return node.place.definition().model().camunda7() != null;
  }

  /// For an event that starts when it occurs, such as a boundary event.
  Payload ofEvent(Past.Element event, boolean isHandlerStart) {
    JsonObject local = initial(past, event);
    if (!local.isEmpty() || !isHandlerStart) return Payload.exactly(local);
    // The start event of an event sub-process gets its variables in a later step, when other
    // instances may have taken keys. They are local only if it has output mappings.
    Long nextKey = progress.items.higherKey(event.key());
    List<Past.Variable> group = nextKey == null ? List.of() : groupFrom(nextKey);
    boolean isLocal = !group.isEmpty() && group.getFirst().scopeKey() == event.key();
    long scopeOfNew = isLocal ? event.key() : event.processInstanceKey();
    JsonObject variables =
        collect(
                event,
                event.startMs(),
                group,
                variable -> variable.scopeKey() == scopeOfNew ? variable.name() : null,
                scopeKey -> !isLocal && past.sees(event, scopeKey),
                _ -> false)
            .withGroup;
    // They may all belong to the next occurrence in the same millisecond.
    JsonObject fallback = variables.isEmpty() ? null : JsonObject.empty();
    return new Payload(variables, variables, false, Long.MAX_VALUE, fallback);
  }

  /// The local variables with which an event, an ad-hoc activity or a process started.
  static JsonObject initial(Past past, Past.Element element) {
    var values = new LinkedHashMap<String, String>();
    long expectedKey = element.key() + 1;
    for (Past.Variable variable : past.variables(element.key())) {
      if (variable.key() != expectedKey++) break;
      values.put(variable.name(), variable.value());
    }
    return toJson(values);
  }

  /// @param memberOf the name by which the input can create a variable; `null` if it cannot
  /// @param updatesIn whether the input can update the variables of a scope
  /// @param isOfModel whether the model sets a variable right after the input
  private Payload collect(
      Past.Element element,
      long atMs,
      List<Past.Variable> group,
      Function<Past.Variable, @Nullable String> memberOf,
      LongPredicate updatesIn,
      Predicate<String> isOfModel) {
    var values = new LinkedHashMap<String, String>();
    long firstUpdate = Long.MAX_VALUE;
    long lastUpdate = 0;
    boolean isBlocked = false;
    boolean isOver = false;
    for (Past.Update update : progress.updates.values()) {
      if (update.timeMs() > atMs) break;
      boolean isOwn =
          update.timeMs() == atMs
              && element.id().equals(update.elementId())
              && updatesIn.test(update.scopeKey())
              && !isOfModel.test(update.name());
      String earlier = values.get(update.name());
      // The events of one command are numbered consecutively, and only creations lie between.
      isOver |=
          !values.isEmpty()
              && (!isOwn
                  || update.number() > lastUpdate + 1 + group.size()
                  || (earlier != null && !earlier.equals(update.value())));
      // A command that creates a variable does not update it, so this and the rest came later.
      if (isOwn && progress.items.containsKey(update.variableKey())) break;
      if (isOwn && !isOver) {
        values.put(update.name(), update.value());
        firstUpdate = Math.min(firstUpdate, update.number());
        lastUpdate = update.number();
      } else if (isOwn && earlier == null && update.scopeKey() == element.key()) {
        isBlocked = true;
      }
    }
    isBlocked |= !values.isEmpty() && firstUpdate != progress.updates.firstKey();
    JsonObject certain = toJson(values);
    for (Past.Variable variable : group) {
      String member = memberOf.apply(variable);
      if (member == null || isOfModel.test(variable.name())) break;
      values.put(member, variable.value());
    }
    return new Payload(certain, toJson(values), isBlocked, firstUpdate, null);
  }

  private static boolean isOwnResult(Element element, String name) {
    return name.equals(element.results())
        || name.equals(AD_HOC_ELEMENTS)
        || (element instanceof ScriptTask script && name.equals(script.resultVariable()))
        || (element instanceof DecisionTask task && name.equals(task.resultVariable()));
  }

  /// Whether a scope that may end together with an element sets this variable.
  private static boolean isSetByScopes(Node node, String name) {
    for (Node at = node;
        at.parent != null && at.element().node().outgoing().isEmpty();
        at = at.parent) {
      Element scope = at.parent.element();
      if (name.equals(scope.results()) || isOutput(scope, name)) return true;
    }
    return false;
  }

  private static boolean isOutput(Element element, String name) {
    Expression outputs = element.node().outputs();
    return outputs != null
        && outputs.mappings().stream().anyMatch(each -> each.target().getFirst().equals(name));
  }

  static JsonObject toJson(Map<String, String> values) {
    if (values.isEmpty()) return JsonObject.empty();
    var object = new JsonObject.Builder();
    values.forEach((name, value) -> object.append(name, value.getBytes(UTF_8)));
    return object.build();
  }
}
