package io.skep.camunda7.history;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.model.ElementInstance;
import io.skep.api.model.ProcessInstance;
import io.skep.api.model.SequenceFlow;
import io.skep.api.model.SequenceFlows;
import io.skep.camunda7.api.UnsupportedCallException;
import io.skep.camunda7.deployment.OriginalFile;
import io.skep.camunda7.deployment.SourceElement;
import io.skep.camunda7.model.Continuation;
import io.skep.camunda7.model.Gate;
import io.skep.camunda7.repository.Definitions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Derives Camunda 7's activity instances from the element instances of one process instance.
///
/// Camunda 7 has none for link events, compensation boundary events and what the converter has
/// added, and none yet for an element that waits for its asynchronous continuation. At a joining
/// gateway it has one for each token, where Skep has one for each join.
final class Activities {
  static final String BODY = "#multiInstanceBody";

  private static final String CALL = "Reading the activities of an instance";
  private static final Comparator<ElementInstance> BY_KEY =
      Comparator.comparingLong(each -> Long.parseLong(each.elementInstanceKey()));

  private final Definitions definitions;
  private final ProcessInstance instance;
  private final List<ElementInstance> elements;
  private final Map<String, ElementInstance> byKey = new HashMap<>();
  private final Map<String, PastActivity> activities = new LinkedHashMap<>();
  private final List<PastActivity> tokens = new ArrayList<>();
  private @Nullable List<String> takenFlows;
  private @Nullable List<Continuation> continuations;

  private Activities(
      Definitions definitions, ProcessInstance instance, List<ElementInstance> elements) {
    this.definitions = definitions;
    this.instance = instance;
    this.elements = elements.stream().sorted(BY_KEY).toList();
    elements.forEach(each -> byKey.put(each.elementInstanceKey(), each));
  }

  /// Returns the activity instances in the order in which they occurred.
  ///
  /// @param withJoins false if the caller does not need the tokens of joining gateways
  static List<PastActivity> of(
      Definitions definitions,
      ProcessInstance instance,
      List<ElementInstance> elements,
      boolean withJoins) {
    var all = new Activities(definitions, instance, elements);
    all.elements.forEach(all::add);
    if (withJoins) all.addTokens();
    var result = new ArrayList<>(all.activities.values());
    result.addAll(all.tokens);
    // The sort is stable, so a token follows the element that has sent it.
    result.sort(Comparator.comparing(each -> each.element, BY_KEY));
    for (int i = 0; i < result.size(); i++) result.get(i).position = i;
    return result;
  }

  private @Nullable SourceElement sourceOf(ElementInstance element) {
    OriginalFile file = definitions.processFile(CALL, element.processDefinitionKey());
    SourceElement source = file.element(element.elementId());
    if (source != null || !element.type().equals("START_EVENT")) return source;
    // The converter's none start event stands for the one at which Camunda 7 began.
    return file.element(element.elementId().replaceFirst("_none[-_\\d]*$", ""));
  }

  private void add(ElementInstance element) {
    SourceElement source = sourceOf(element);
    if (source == null) return;
    if (source.event().equals("link")) return;
    if (source.kind().equals("boundaryEvent") && source.event().equals("compensate")) return;
    if (element.type().equals("MULTI_INSTANCE_BODY")
        && source.find("multiInstanceLoopCharacteristics").isEmpty()) return;
    if (isAhead(element, source)) return;
    var span =
        new PastActivity.Span(
            element.startDate(), element.endDate(), element.state().equals("TERMINATED"));
    activities.put(element.elementInstanceKey(), activity(element, source, span));
  }

  /// Returns whether Camunda 7 would not have entered the element yet.
  private boolean isAhead(ElementInstance element, SourceElement source) {
    boolean isOfItems =
        source.find("multiInstanceLoopCharacteristics").stream()
            .anyMatch(Activities::isAsyncBefore);
    if (!isAsyncBefore(source) && !isOfItems) return false;
    if (source.kind().matches("(start|boundary)Event")) return waitsBehind(element, source);
    if (!element.state().equals("ACTIVE")) return false;
    if (continuations == null) continuations = definitions.cluster.continuationsOf(instance);
    return continuations.stream()
        .anyMatch(
            each -> each.isInPlace() && each.elementKey().equals(element.elementInstanceKey()));
  }

  private static boolean isAsyncBefore(SourceElement source) {
    return source.text("asyncBefore").equals("true") || source.text("async").equals("true");
  }

  /// No flow leads to these events, so their [Gate] follows them, behind that of a timer.
  private boolean waitsBehind(ElementInstance event, SourceElement source) {
    return elements.stream()
        .filter(each -> BY_KEY.compare(each, event) > 0)
        .filter(each -> each.elementInstanceScopeKey().equals(event.elementInstanceScopeKey()))
        .filter(each -> !each.elementId().equals(event.elementId()))
        .filter(each -> Gate.activityOf(each.elementId()).equals(event.elementId()))
        .limit(source.event().equals("timer") ? 2 : 1)
        .anyMatch(each -> !each.state().equals("COMPLETED"));
  }

  private PastActivity activity(
      ElementInstance element, SourceElement source, PastActivity.Span span) {
    String parentId = null;
    for (ElementInstance scope = byKey.get(element.elementInstanceScopeKey());
        scope != null && parentId == null;
        scope = byKey.get(scope.elementInstanceScopeKey())) {
      PastActivity parent = activities.get(scope.elementInstanceKey());
      if (parent != null) parentId = parent.getId();
    }
    return new PastActivity(definitions, instance, element, source, span, parentId);
  }

  private void addTokens() {
    OriginalFile file = definitions.processFile(CALL, instance.processDefinitionKey());
    var byScope = new LinkedHashMap<String, List<ElementInstance>>();
    for (ElementInstance each : elements)
      byScope.computeIfAbsent(each.elementInstanceScopeKey(), key -> new ArrayList<>()).add(each);
    byScope.forEach(
        (key, members) -> {
          ElementInstance scope = byKey.get(key);
          if (scope != null && scope.type().equals("MULTI_INSTANCE_BODY")) return;
          SourceElement container =
              scope == null ? file.element(instance.processDefinitionId()) : sourceOf(scope);
          if (container == null) return;
          for (SourceElement each : container.children())
            if (each.kind().matches("(parallel|inclusive)Gateway"))
              addTokens(
                  each, container, members, scope == null ? instance.endDate() : scope.endDate());
        });
  }

  /// Replaces each join by the tokens that it has consumed, and adds those that are left.
  private void addTokens(
      SourceElement gateway,
      SourceElement container,
      List<ElementInstance> members,
      String scopeEnd) {
    List<SourceElement> flows = flows(container, "targetRef", gateway.id());
    if (flows.size() < 2) return;
    List<Deque<ElementInstance>> queues =
        flows.stream().map(flow -> senders(flow, container, members)).toList();
    for (ElementInstance join : members) {
      if (!join.elementId().equals(gateway.id())) continue;
      for (Deque<ElementInstance> queue : queues) {
        if (queue.isEmpty() || BY_KEY.compare(queue.element(), join) > 0) continue;
        ElementInstance sender = queue.remove();
        boolean isCanceled = join.state().equals("TERMINATED");
        var span = new PastActivity.Span(sender.endDate(), join.endDate(), isCanceled);
        tokens.add(activity(sender, gateway, span));
        activities.remove(join.elementInstanceKey());
      }
    }
    for (Deque<ElementInstance> queue : queues)
      for (ElementInstance sender : queue)
        tokens.add(
            activity(
                sender,
                gateway,
                new PastActivity.Span(sender.endDate(), scopeEnd, !scopeEnd.isEmpty())));
  }

  private static List<SourceElement> flows(SourceElement container, String end, String id) {
    return container.find("sequenceFlow").stream()
        .filter(each -> each.text(end).equals(id))
        .toList();
  }

  /// Returns the element instances that have sent a token along the flow, oldest first.
  private Deque<ElementInstance> senders(
      SourceElement flow, SourceElement container, List<ElementInstance> members) {
    String id = flow.text("sourceRef");
    var senders = new ArrayDeque<ElementInstance>();
    boolean isExclusive = false;
    for (ElementInstance each : members) {
      SourceElement source = sourceOf(each);
      if (source == null || !source.id().equals(id) || !each.state().equals("COMPLETED")) continue;
      senders.add(each);
      isExclusive = source.kind().equals("exclusiveGateway");
    }
    List<SourceElement> leaving = flows(container, "sourceRef", id);
    boolean isConditional =
        leaving.size() > 1
            && (isExclusive
                || leaving.stream().anyMatch(each -> !each.find("conditionExpression").isEmpty()));
    if (senders.isEmpty() || !isConditional) return senders;
    if (!flow.id().isEmpty() && !takenFlows().contains(flow.id())) return new ArrayDeque<>();
    long runs =
        elements.stream()
            .filter(each -> each.elementId().equals(id) && each.state().equals("COMPLETED"))
            .count();
    if (!flow.id().isEmpty() && runs == 1) return senders;
    throw new UnsupportedCallException(
        "Counting the tokens that a conditional flow has brought to the gateway '%s'"
            .formatted(flow.text("targetRef")),
        "Restrict the query to other activities with activityId or activityType.");
  }

  private List<String> takenFlows() {
    if (takenFlows == null) {
      JsonNode found =
          definitions.cluster.get(
              "process-instances", instance.processInstanceKey(), "/sequence-flows");
      takenFlows =
          found == null
              ? List.of()
              : new SequenceFlows(found).items().stream().map(SequenceFlow::elementId).toList();
    }
    return takenFlows;
  }
}
