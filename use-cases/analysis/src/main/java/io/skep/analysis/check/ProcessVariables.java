package io.skep.analysis.check;

import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.expression.ModelReference;
import io.skep.domain.expression.ModelReference.ToVariable;
import io.skep.domain.expression.VariableRead;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Where one process reads and sets its variables.
final class ProcessVariables {
  private final ProcessModel model;
  private final SourceFile source;
  private final ElementOrder order;
  private final List<VariableRead> reads;
  private final Map<String, Set<String>> setters = new HashMap<>();
  private final Map<String, String> flowSources = new HashMap<>();
  private final Set<String> withOutputs = new HashSet<>();

  /// @param references those of the process
  /// @param reads those of the process
  ProcessVariables(
      ProcessModel model,
      SourceFile source,
      List<ModelReference> references,
      List<VariableRead> reads) {
    this.model = model;
    this.source = source;
    this.reads = reads;
    order = new ElementOrder(model);
    for (ModelReference reference : references)
      if (reference instanceof ToVariable variable && variable.isSet())
        setters.computeIfAbsent(variable.name(), _ -> new HashSet<>()).add(variable.elementId());
    for (Element element : model.elements()) {
      if (element.node().outputs() != null) withOutputs.add(element.id());
      for (Flow flow : element.node().outgoing()) flowSources.put(flow.id(), element.id());
    }
  }

  ProcessModel model() {
    return model;
  }

  SourceFile source() {
    return source;
  }

  ElementOrder order() {
    return order;
  }

  List<VariableRead> reads() {
    return reads;
  }

  /// The elements whose mappings or results set a variable. Forms do not count.
  Set<String> settersOf(String name) {
    return setters.getOrDefault(name, Set.of());
  }

  boolean hasOutputMappings(String elementId) {
    return withOutputs.contains(elementId);
  }

  /// The ID of the element that reads. A condition belongs to its gateway.
  String elementOf(VariableRead read) {
    return flowSources.getOrDefault(read.elementId(), read.elementId());
  }

  /// Such as `'Approved?' in process 'Order'`.
  String readerOf(VariableRead read) {
    return "%s in process %s"
        .formatted(source.label(elementOf(read)), source.label(model.bpmnProcessId()));
  }
}
