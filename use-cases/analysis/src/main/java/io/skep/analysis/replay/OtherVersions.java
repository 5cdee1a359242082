package io.skep.analysis.replay;

import static io.skep.analysis.past.HistoryReader.number;

import io.skep.analysis.past.Past;
import io.skep.analysis.sandbox.Sandbox;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.expression.DecisionModel;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.expression.ProcessReader.Reading;
import io.skep.domain.view.DecisionInstanceFields;
import io.skep.domain.view.field.Hit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The further versions of the processes and decisions in one run: those that an instance has used
/// too, and those that a version tag selects. They are deployed first, so they are not the latest.
final class OtherVersions {
  /// @param key of the process definition or decision requirements in the history
  private record Version(long key, String id) {}

  private final ModelSet models;
  private final Map<Version, Long> sandboxKeys = new HashMap<>();

  /// The versions of the remaining recorded calls, by their keys in the history.
  private final ArrayDeque<Long> processCalls = new ArrayDeque<>();

  private final ArrayDeque<Long> decisionCalls = new ArrayDeque<>();

  /// @param past whose calls get the versions that they had; `null` to leave that to the bindings
  OtherVersions(ModelSet models, @Nullable Past past) {
    this.models = models;
    if (past == null || models.otherVersions().isEmpty()) return;
    var processes = new TreeMap<Long, Long>();
    var decisions = new TreeMap<Long, Long>();
    for (Past each : past.withCalled()) {
      processes.put(each.instance().id(), each.process().definitionKey());
      for (Hit decision : each.decisions())
        decisions.put(
            number(DecisionInstanceFields.DECISION_EVALUATION_KEY, decision),
            number(DecisionInstanceFields.DECISION_REQUIREMENTS_KEY, decision));
    }
    processes.remove(past.instance().id());
    processCalls.addAll(processes.values());
    decisionCalls.addAll(decisions.values());
  }

  /// Deploys each version with the other files, to which it may be bound.
  void deploy(Sandbox sandbox, List<Resource> files) {
    models
        .otherVersions()
        .forEach(
            (key, reading) -> {
              var deployment = new ArrayList<>(List.of(ModelSet.otherFile(key)));
              List<String> ids = idsOf(reading);
              for (Resource file : files)
                if (Collections.disjoint(ids, idsOf(models.read(file.name(), file.content()))))
                  deployment.add(file);
              if (sandbox.deploy(deployment) instanceof Rejection) return;
              if (reading instanceof ProcessReader.Decisions(DecisionModel model, _))
                for (DecisionModel.Decision each : model.decisions())
                  sandboxKeys.put(new Version(key, each.id()), latestDecision(sandbox, each.id()));
              if (reading instanceof ProcessReader.Readable file) {
                String id = file.processes().getFirst().bpmnProcessId();
                sandboxKeys.put(new Version(key, id), latestProcess(sandbox, id));
              }
            });
  }

  /// What one deployment cannot have twice.
  private static List<String> idsOf(Reading reading) {
    var ids = new ArrayList<String>();
    if (reading instanceof ProcessReader.Readable file)
      file.processes().forEach(each -> ids.add("process " + each.bpmnProcessId()));
    if (reading instanceof ProcessReader.Decisions(DecisionModel model, _)) {
      ids.add("requirements " + model.id());
      model.decisions().forEach(each -> ids.add("decision " + each.id()));
    }
    return ids;
  }

  /// The version for the next call activity, by its key in the sandbox.
  long nextProcess(Sandbox sandbox, String id, long selectedKey) {
    if (processCalls.isEmpty()) return selectedKey;
    return sandboxKeys.getOrDefault(
        new Version(processCalls.remove(), id), latestProcess(sandbox, id));
  }

  /// The same for a business rule task.
  long nextDecision(Sandbox sandbox, String id, long selectedKey) {
    if (decisionCalls.isEmpty()) return selectedKey;
    return sandboxKeys.getOrDefault(
        new Version(decisionCalls.remove(), id), latestDecision(sandbox, id));
  }

  private static long latestProcess(Sandbox sandbox, String id) {
    return sandbox.state().processes().latest(id, Tenants.DEFAULT).key();
  }

  private static long latestDecision(Sandbox sandbox, String id) {
    return sandbox.state().resources().latestDecision(id, Tenants.DEFAULT).decision().key();
  }
}
