package io.skep.analysis.replay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.expression.DecisionModel;
import io.skep.domain.expression.ProcessReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The parsed models of one run, with one version of each. They are deployed together, so that
/// every binding finds them.
///
/// It is also the sandbox's reader. The deployed files are placeholders that contain their name.
final class ModelSet implements ProcessReader {
  private final Map<String, Reading> readings = new LinkedHashMap<>();
  private List<Command> clusterVariables = List.of();

  /// @param commands create the cluster variables that expressions see
  void useClusterVariables(List<Command> commands) {
    clusterVariables = commands;
  }

  /// Replaces another version of the process.
  void put(ProcessModel process) {
    readings.put(nameOf(process.bpmnProcessId()), new Readable(List.of(process), List.of(), 1));
  }

  /// Replaces all files that have one of its decisions.
  void put(DecisionModel decisions) {
    for (DecisionModel.Decision decision : decisions.decisions())
      readings.values().removeIf(each -> decisionIn(each, decision.id()) != null);
    readings.put(decisions.id() + ".dmn", new Decisions(decisions));
  }

  /// Adds a form or linked resource. The engine does not read their content.
  void put(Document document) {
    readings.put(document.id() + "." + document.kind(), document);
  }

  @Nullable ProcessModel process(String id) {
    return readings.get(nameOf(id)) instanceof Readable readable
        ? readable.processes().getFirst()
        : null;
  }

  DecisionModel.@Nullable Decision decision(String id) {
    for (Reading reading : readings.values()) {
      DecisionModel.Decision found = decisionIn(reading, id);
      if (found != null) return found;
    }
    return null;
  }

  static DecisionModel.@Nullable Decision decisionIn(Reading reading, String id) {
    if (reading instanceof Decisions(DecisionModel model))
      for (DecisionModel.Decision decision : model.decisions())
        if (decision.id().equals(id)) return decision;
    return null;
  }

  /// The commands that prepare a sandbox.
  List<Command> setup() {
    var files = new ArrayList<Resource>();
    for (String name : readings.keySet()) files.add(new Resource(name, name.getBytes(UTF_8)));
    var commands = new ArrayList<Command>(List.of(new DeployResources(files, Tenants.DEFAULT)));
    commands.addAll(clusterVariables);
    return commands;
  }

  @Override
  public Reading read(String resourceName, byte[] content) {
    return requireNonNull(readings.get(resourceName));
  }

  private static String nameOf(String processId) {
    return processId + ".bpmn";
  }
}
