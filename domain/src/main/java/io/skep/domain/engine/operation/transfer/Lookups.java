package io.skep.domain.engine.operation.transfer;

import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.deployment.DeployedResource;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.deployment.ProcessTable;
import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.engine.process.element.event.BoundaryEvent;
import io.skep.domain.engine.process.element.event.CompensationThrowEvent;
import io.skep.domain.engine.process.element.event.definition.CompensationDefinition;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.engine.process.element.model.ProcessModel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Resolves the processes, forms, elements and flows that an imported instance refers to. A failed
/// lookup records an error at the path of the reference.
final class Lookups {
  private final ProcessModel model;

  /// A multi-instance body and its activity have one id.
  private final Map<String, List<Element>> elements = new HashMap<>();

  private final Map<String, Flow> flows = new HashMap<>();

  Lookups(ProcessModel model) {
    this.model = model;
    for (Element element : model.elements())
      elements.computeIfAbsent(element.id(), _ -> new ArrayList<>(1)).add(element);
  }

  /// Returns the referenced process. Records an error and returns `null` if it is not deployed.
  static @Nullable ProcessDefinition process(Given name, String tenantId, Turn turn) {
    ProcessTable processes = turn.state().processes();
    String id = name.get("id").text("");
    int version = name.get("version").integer(0, 1, Integer.MAX_VALUE);
    String tag = name.get("versionTag").text("");
    String key = name.get("key").id();
    ProcessDefinition found;
    if (!key.isEmpty()) found = key.matches("[0-9]{1,18}") ? byKey(key, tenantId, turn) : null;
    else if (version != 0) found = processes.version(id, version, tenantId);
    else if (!tag.isEmpty()) found = processes.tagged(id, tag, tenantId);
    else found = processes.latest(id, tenantId);
    boolean fits =
        found != null
            && (id.isEmpty() || id.equals(found.bpmnProcessId()))
            && (version == 0 || version == found.version())
            && (tag.isEmpty() || tag.equals(found.model().versionTag()));
    if (fits) return found;
    name.expected("a process that is deployed for tenant '%s'".formatted(tenantId));
    return null;
  }

  private static @Nullable ProcessDefinition byKey(String key, String tenantId, Turn turn) {
    ProcessDefinition found = turn.state().processes().get(Long.parseLong(key));
    return found != null && Tenants.same(found.tenantId(), tenantId) ? found : null;
  }

  /// The key of a deployed form, -1 if there is none.
  static long form(Given name, String tenantId, Turn turn) {
    String id = name.get("id").text("");
    int version = name.get("version").integer(0, 1, Integer.MAX_VALUE);
    DeployedResource found =
        version == 0
            ? turn.state().resources().latest(ResourceKind.FORM, id, tenantId)
            : turn.state().resources().version(ResourceKind.FORM, id, version, tenantId);
    if (found == null) name.expected("a form that is deployed");
    return found == null ? -1 : found.key();
  }

  /// @param what describes the expected element, for the error message
  @Nullable Element element(Given id, Predicate<Element> fits, String what) {
    Element found = find(id.text(""), fits);
    if (found == null) id.expected("%s in process '%s'".formatted(what, model.bpmnProcessId()));
    return found;
  }

  /// Finds an element without recording an error.
  @Nullable Element find(String id, Predicate<Element> fits) {
    for (Element element : elements.getOrDefault(id, List.of()))
      if (fits.test(element)) return element;
    return null;
  }

  /// A flow between elements of a scope.
  @Nullable Flow flow(Given id, Element scope) {
    String name = id.text("");
    if (flows.isEmpty()) for (Flow flow : model.flows()) flows.put(flow.id(), flow);
    Flow flow = flows.get(name);
    if (flow != null && model.element(flow.target()).node().scope() == scope.index()) return flow;
    id.expected("a sequence flow in '%s'".formatted(scope.id()));
    return null;
  }

  /// Whether instances of an element can be children of a scope's instances.
  boolean livesIn(Element element, Element scope) {
    if (!(scope instanceof CompensationThrowEvent)) return element.node().scope() == scope.index();
    return isCompensationEvent(element) || model.isCompensationHandler(element.index());
  }

  static boolean isCompensationEvent(Element element) {
    return element instanceof BoundaryEvent event
        && event.event() instanceof CompensationDefinition;
  }
}
