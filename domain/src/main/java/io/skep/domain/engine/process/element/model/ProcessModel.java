package io.skep.domain.engine.process.element.model;

import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.process.camunda7.Camunda7Rules;
import io.skep.domain.engine.process.element.event.BoundaryEvent;
import io.skep.domain.engine.process.element.event.SubscribedStartEvent;
import io.skep.domain.engine.process.element.event.definition.CompensationDefinition;
import io.skep.domain.engine.process.element.lifecycle.InclusiveJoin;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.job.RetryPolicy;
import io.skep.domain.expression.Expression;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// An executable process as it was deployed. The first element is the process itself.
///
/// Places of elements and flows in their lists are part of the stored state: what makes a model of
/// a file has to give the same places for ever.
public final class ProcessModel {
  private final String bpmnProcessId;
  private final String versionTag;
  private final List<Element> elements;
  private final List<Flow> flows;
  private final List<InclusiveJoin> inclusiveJoins;
  private final List<ConnectorElement> connectors;
  private final Map<String, RetryPolicy> retryPolicies;
  private final @Nullable Camunda7Rules camunda7;
  private final @Nullable ModelRules rules;
  private final Set<String> summaryVariables;

  /// By element index; `null` until first needed. Several threads may compute equal ones.
  private final List<@Nullable Map<String, List<String>>> inputSources;

  /// A process without connectors.
  public ProcessModel(
      String bpmnProcessId, String versionTag, List<Element> elements, List<Flow> flows) {
    this(bpmnProcessId, versionTag, elements, flows, List.of(), Map.of());
  }

  /// @param versionTag empty if it has none
  /// @param elements by index
  /// @param flows by index
  /// @param retryPolicies by the id of an element, or of the process
  public ProcessModel(
      String bpmnProcessId,
      String versionTag,
      List<Element> elements,
      List<Flow> flows,
      List<ConnectorElement> connectors,
      Map<String, RetryPolicy> retryPolicies) {
    this(bpmnProcessId, versionTag, elements, flows, connectors, retryPolicies, null, null);
  }

  /// @param camunda7 see [#camunda7]
  /// @param rules see [#rules]
  public ProcessModel(
      String bpmnProcessId,
      String versionTag,
      List<Element> elements,
      List<Flow> flows,
      List<ConnectorElement> connectors,
      Map<String, RetryPolicy> retryPolicies,
      @Nullable Camunda7Rules camunda7,
      @Nullable ModelRules rules) {
    this.rules = rules;
    this.camunda7 = camunda7;
    this.retryPolicies = retryPolicies;
    this.connectors = connectors;
    this.bpmnProcessId = bpmnProcessId;
    this.versionTag = versionTag;
    this.elements = elements;
    this.flows = flows;
    this.inclusiveJoins = InclusiveJoin.allOf(elements);
    this.summaryVariables = summaryVariablesOf(elements);
    this.inputSources = new ArrayList<>(Collections.nCopies(elements.size(), null));
  }

  private static Set<String> summaryVariablesOf(List<Element> elements) {
    var names = new HashSet<String>();
    for (Element element : elements) {
      Expression summary = Assignment.summaryOf(element);
      if (summary != null) summary.paths().forEach(path -> names.add(path.getFirst()));
    }
    return Set.copyOf(names);
  }

  /// The variables that the summaries of its user tasks name, in no order.
  public Set<String> summaryVariables() {
    return summaryVariables;
  }

  /// For each variable that an element sets by an input mapping or as the item of a loop, the
  /// variables from which it is computed. The map has no order.
  public Map<String, List<String>> inputSources(Element element) {
    Map<String, List<String>> known = inputSources.get(element.index());
    if (known == null) {
      known = InputSources.of(element, elements);
      inputSources.set(element.index(), known);
    }
    return known;
  }

  public String bpmnProcessId() {
    return bpmnProcessId;
  }

  public String versionTag() {
    return versionTag;
  }

  public List<Element> elements() {
    return elements;
  }

  public List<Flow> flows() {
    return flows;
  }

  /// The elements that connectors are meant to serve, in document order.
  public List<ConnectorElement> connectors() {
    return connectors;
  }

  /// The policy for the jobs of an element: its own, or else that of the process; `null` if there
  /// is neither.
  public @Nullable RetryPolicy retryPolicy(String elementId) {
    RetryPolicy own = retryPolicies.get(elementId);
    return own != null ? own : retryPolicies.get(bpmnProcessId);
  }

  /// `null` unless the process follows Camunda 7's rules for variables.
  public @Nullable Camunda7Rules camunda7() {
    return camunda7;
  }

  /// The rules that the process selects with [ModelRules#PROPERTY]; `null` if it selects none.
  public @Nullable ModelRules rules() {
    return rules;
  }

  /// A copy that selects certain rules, for a run outside the cluster that has deployed the model.
  /// It has the same elements.
  public ProcessModel withRules(ModelRules selected) {
    return new ProcessModel(
        bpmnProcessId, versionTag, elements, flows, connectors, retryPolicies, camunda7, selected);
  }

  public Element element(int index) {
    return elements.get(index);
  }

  /// The element with an id, `null` if there is none. For a multi-instance activity, its body.
  public @Nullable Element find(String id) {
    for (Element element : elements) if (element.id().equals(id)) return element;
    return null;
  }

  /// All inclusive gateways that join, by index.
  public List<InclusiveJoin> inclusiveJoins() {
    return inclusiveJoins;
  }

  /// Indexes of the start events of the process itself that wait for something.
  public List<Integer> triggeredStarts() {
    var found = new ArrayList<Integer>();
    for (Element element : elements) {
      if (element instanceof SubscribedStartEvent && element.node().scope() == 0)
        found.add(element.index());
    }
    return found;
  }

  /// The process as the outermost container.
  public Container root() {
    return (Container) elements.getFirst();
  }

  /// Whether the activity with this index is there to undo another. Looks at all elements.
  public boolean isCompensationHandler(int activity) {
    for (Element element : elements())
      if (element instanceof BoundaryEvent boundary
          && boundary.event() instanceof CompensationDefinition(int handler)
          && handler == activity) return true;
    return false;
  }
}
