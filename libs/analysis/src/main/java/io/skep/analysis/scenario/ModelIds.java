package io.skep.analysis.scenario;

import io.skep.domain.engine.process.element.model.ProcessModel;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds mistyped IDs, with which a check such as "not visited" would always pass.
record ModelIds(List<ProcessModel> processes, ScenarioRun.Hints hints) {

  /// Describes the first name that is neither `ID` nor `PROCESS/ID` of an element or sequence flow;
  /// `null` if all are.
  @Nullable String problemOf(List<String> names) {
    for (String name : names) {
      if (processes.stream().anyMatch(process -> has(process, name))) continue;
      List<String> known = processes.stream().flatMap(ModelIds::idsOf).toList();
      return "Expected the ID of an element, but no model has '%s'.%s"
          .formatted(name, hints.of(name, known));
    }
    return null;
  }

  private static boolean has(ProcessModel process, String name) {
    String prefix = process.bpmnProcessId() + "/";
    String id = name.startsWith(prefix) ? name.substring(prefix.length()) : name;
    return process.find(id) != null || idsOf(process).anyMatch(id::equals);
  }

  private static Stream<String> idsOf(ProcessModel process) {
    return Stream.concat(
        process.elements().stream().map(element -> element.id()),
        process.flows().stream().map(flow -> flow.id()));
  }
}
