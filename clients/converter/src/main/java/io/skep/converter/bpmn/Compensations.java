package io.skep.converter.bpmn;

import static io.skep.converter.TypeVariables.SUFFIX;

import io.skep.converter.juel.Feel;
import io.skep.converter.report.Report;
import io.skep.converter.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Compensation boundary events and their handlers.
///
/// Camunda 7 runs the handler of a multi-instance activity once for each completed item, and Skep
/// once for the whole loop. So the loop collects its completed items, and the handler becomes a
/// loop over them. A sub-process around the activity would give the same number of runs, but no
/// item, and running instances would no longer fit the model when they are imported.
final class Compensations {
  private static final String LOOP = "multiInstanceLoopCharacteristics";

  /// The children of an activity that the schema puts before its loop.
  private static final Set<String> BEFORE_LOOP =
      Set.of(
          "documentation",
          "extensionElements",
          "auditing",
          "monitoring",
          "categoryValueRef",
          "incoming",
          "outgoing",
          "ioSpecification",
          "property",
          "dataInputAssociation",
          "dataOutputAssociation",
          "resourceRole",
          "performer",
          "humanPerformer",
          "potentialOwner");

  private final Model model;
  private final Loops loops;
  private final Expressions expressions;
  private final Mappings mappings;
  private final boolean isForStarter;
  private final Report report;

  Compensations(
      Model model,
      Loops loops,
      Expressions expressions,
      Mappings mappings,
      boolean isForStarter,
      Report report) {
    this.model = model;
    this.loops = loops;
    this.expressions = expressions;
    this.mappings = mappings;
    this.isForStarter = isForStarter;
    this.report = report;
  }

  /// Runs before the flows and nodes of a process or a sub-process are converted.
  void convert(Element scope) {
    for (Element event : scope.children("boundaryEvent")) {
      if (!Model.isEvent(event, "compensate")) continue;
      if (!Model.interrupts(event, "cancelActivity")) {
        event.take("cancelActivity");
        report.note(
            event, "cancelActivity has no effect on compensation, and is removed.", "Nothing.");
      }
      Element activity = model.find(event.get("attachedToRef"));
      Element handler = handlerOf(event);
      if (activity == null || handler == null) continue;
      checkInputs(handler);
      if (activity.child(LOOP) != null) repeat(handler, activity);
    }
  }

  /// Whether a compensation can be thrown after the sub-process has completed.
  private static boolean isThrownOutside(Element subProcess) {
    List<Element> inside = subProcess.tree();
    return Model.processOf(subProcess).tree().stream()
        .anyMatch(each -> throwsCompensation(each) && !inside.contains(each));
  }

  private static boolean throwsCompensation(Element node) {
    return Events.isThrowing(node) && Model.isEvent(node, "compensate");
  }

  private @Nullable Element handlerOf(Element event) {
    for (Element each : Model.processOf(event).tree()) {
      if (!each.is("association") || !each.get("sourceRef").equals(event.id())) continue;
      Element target = model.find(each.get("targetRef"));
      if (target != null && BpmnConversion.isNode(target)) return target;
    }
    return null;
  }

  private void checkInputs(Element handler) {
    var inputs = new ArrayList<String>();
    for (Element at = Model.parentOf(handler); !at.is("process"); at = Model.parentOf(at)) {
      List<String> names = Mappings.parameterNames(at, "input");
      if (!names.isEmpty() && isThrownOutside(at)) inputs.addAll(names);
    }
    if (inputs.isEmpty()) return;
    report.handwork(
        handler,
        "Camunda 7 kept the input parameters %s of a completed sub-process for this compensation handler. Now they end with their sub-process."
            .formatted(inputs),
        "If the handler reads them, store the values in a variable of the process, and remove the parameters.");
  }

  private void repeat(Element handler, Element activity) {
    if (handler.child(LOOP) != null) {
      report.handwork(
          activity,
          "Its compensation handler '%s' ran for each completed item. It has a loop of its own, so it now runs that loop only once."
              .formatted(handler.id()),
          "Remove the handler's loop if it is meant to run once for each item, or extend the loop to all items.");
      return;
    }
    loops.convert(activity);
    Element source = Model.zeebe(loopOf(activity), "loopCharacteristics");
    String item = source.get("inputElement");
    String completed = variableOf(activity);
    // An entry is a list, because null marks the items that a completion condition has skipped.
    String entry = item.isEmpty() ? "null" : expressions.variable(activity, item).text();
    source.set("outputCollection", completed).set("outputElement", "=[" + entry + "]");

    // An imported instance lacks the variable, and has one compensation for each item instead.
    String items =
        "if %1$s = null then [null] else (for entry in %1$s[item != null] return entry[1])"
            .formatted(completed);
    Element loop = Model.zeebe(handler.add(LOOP).moveBehind(BEFORE_LOOP), "loopCharacteristics");
    loop.set("inputCollection", "=" + items);
    if (!item.isEmpty()) loop.set("inputElement", item);
    expressions.enterLoop(handler, Feel.atom("count(" + items + ")", Feel.Type.NUMBER));
    if (isForStarter && Feel.isPlainName(item))
      TypeMappings.ofItem(item, activity)
          .ifPresent(type -> mappings.add(handler, "input", handler, type, item + SUFFIX));
    if (!item.isEmpty() && source.get("inputCollection").contains("_evaluated")) {
      report.handwork(
          handler,
          "The item '%s' loses its Java type in the compensation handler, because the collection of '%s' ends with the loop."
              .formatted(item, activity.id()),
          "Unless the items are texts or objects of your own classes, store the collection in a variable before the loop.");
    }

    report.review(
        handler,
        "The compensation handler is now a multi-instance over the completed items of '%s', which the variable '%s' holds. Each run sees its own item. Camunda 7 showed the last item of a sequential loop, and none of a parallel one."
            .formatted(activity.id(), completed),
        "Check the handler if it reads the item or loopCounter.");
    if (!hasFixedItems(activity) && canCompleteAgain(activity)) {
      report.handwork(
          activity,
          "If this loop completes more than once before a compensation, each completion is compensated with the items of the last one.",
          "Have the activity add what it did to a list variable, and have the handler undo and remove the entries of that list.");
    }
  }

  private static String variableOf(Element activity) {
    String plain = activity.id().replaceAll("\\W", "_");
    String unique =
        plain.equals(activity.id()) ? "" : Integer.toHexString(activity.id().hashCode());
    return "_completed_" + plain + unique;
  }

  /// Whether each completion of a converted loop has the same items.
  private static boolean hasFixedItems(Element activity) {
    Element loop = loopOf(activity);
    return loop.child("completionCondition") == null
        && Model.zeebe(loop, "loopCharacteristics")
            .get("inputCollection")
            .matches("=for i in 1\\.\\.\\d+ return i");
  }

  /// Whether an instance can complete an activity twice without a compensation in between.
  private static boolean canCompleteAgain(Element activity) {
    for (Element node = activity; !node.is("process"); node = Model.parentOf(node)) {
      boolean repeatsItsContent =
          node.child(LOOP) != null
              || node.is("adHocSubProcess")
              || node.children("startEvent").stream()
                  .anyMatch(start -> !Model.interrupts(start, "isInterrupting"));
      if ((!node.equals(activity) && repeatsItsContent) || isReachedAgain(node)) return true;
    }
    return false;
  }

  private static boolean isReachedAgain(Element node) {
    Element scope = Model.parentOf(node);
    var paths = new Paths(scope);
    for (Element event : scope.children("boundaryEvent")) {
      if (!Model.interrupts(event, "cancelActivity")
          && paths.from(event.id(), "").contains(node.id())) return true;
    }
    if (followsUnjoinedFork(node, paths)) return true;
    return isOnCycle(node, paths, "")
        && scope.children().stream()
            .filter(Compensations::compensatesAll)
            .allMatch(thrower -> isOnCycle(node, paths, thrower.id()));
  }

  /// Whether two parallel branches lead to a node, and no single gateway before it joins them.
  private static boolean followsUnjoinedFork(Element node, Paths paths) {
    Element scope = Model.parentOf(node);
    Map<String, List<Element>> leaving = Flows.flowsBy(scope, "sourceRef");
    List<String> joins =
        scope.children().stream()
            .filter(each -> each.is("parallelGateway") || each.is("inclusiveGateway"))
            .map(Element::id)
            .toList();
    for (Element fork : scope.children()) {
      if (fork.is("exclusiveGateway") || fork.is("eventBasedGateway")) continue;
      List<Element> flows = leaving.getOrDefault(fork.id(), List.of());
      if (flows.size() < 2) continue;
      List<String> branches =
          flows.stream()
              .map(flow -> flow.get("targetRef"))
              .filter(first -> paths.from(first, fork.id()).contains(node.id()))
              .toList();
      Predicate<String> joinsAll =
          join ->
              !join.equals(fork.id())
                  && branches.stream()
                      .noneMatch(first -> paths.from(first, join).contains(node.id()));
      if (branches.size() > 1 && joins.stream().noneMatch(joinsAll)) return true;
    }
    return false;
  }

  private static boolean compensatesAll(Element node) {
    return throwsCompensation(node)
        && node.children("compensateEventDefinition").getFirst().get("activityRef").isEmpty();
  }

  /// A path from a boundary event does not count, because the node has then not completed.
  private static boolean isOnCycle(Element node, Paths paths, String barrier) {
    return Flows.flowsBy(Model.parentOf(node), "sourceRef")
        .getOrDefault(node.id(), List.of())
        .stream()
        .anyMatch(flow -> paths.from(flow.get("targetRef"), barrier).contains(node.id()));
  }

  private static Element loopOf(Element activity) {
    return activity.children(LOOP).getFirst();
  }
}
