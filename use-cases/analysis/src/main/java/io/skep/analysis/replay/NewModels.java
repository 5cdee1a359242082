package io.skep.analysis.replay;

import io.skep.analysis.replay.DefaultVersions.Kind;
import io.skep.analysis.replay.ModelChanges.Place;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.element.task.CallActivity;
import io.skep.domain.engine.process.element.task.DecisionTask;
import io.skep.domain.expression.DecisionModel;
import io.skep.domain.expression.ModelPart;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.search.Likeness;
import io.skep.port.in.query.InstanceReplays.PartKind;
import io.skep.port.in.query.InstanceReplays.UnusedModel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The models in the files that replace nothing, and that the files do not refer to by a fixed ID.
/// Each is either new, or has a mistyped ID.
final class NewModels {
  /// @param places a run that reaches one of them uses the model
  private record Candidate(UnusedModel model, Set<Place> places) {}

  private final DefaultVersions defaults;
  private final Acceptances acceptances;
  private final Set<String> givenIds = new HashSet<>();
  private final Set<String> calledIds = new HashSet<>();
  private final Map<Kind, Set<String>> otherIds = new HashMap<>();
  private final List<Candidate> candidates = new ArrayList<>();

  /// @param processId of the instances
  NewModels(
      ChangedFiles files,
      String processId,
      DefaultVersions defaults,
      ProcessReader reader,
      Acceptances acceptances) {
    this.defaults = defaults;
    this.acceptances = acceptances;
    givenIds.addAll(files.ids());
    givenIds.addAll(files.forms().keySet());
    for (ProcessModel process : files.processes())
      for (Element element : process.elements()) {
        if (element instanceof CallActivity call) calledIds.add(call.processId().text());
        if (element instanceof DecisionTask task) calledIds.add(task.decisionId().text());
      }
    if (!files.forms().isEmpty())
      for (var file : files.files())
        for (ModelPart part : reader.parts(file.content())) calledIds.add(part.formId());
    for (int i = 0; i < files.files().size(); i++)
      addFile(files.files().get(i).name(), files.readings().get(i), processId);
  }

  /// A model counts only if it looks mistyped where a new one is usual: beside a decision that is
  /// in use, as a further process that an event starts, or as a form.
  private void addFile(String name, ProcessReader.Reading reading, String processId) {
    switch (reading) {
      case ProcessReader.Readable file -> {
        for (ProcessModel process : file.processes()) {
          String id = process.bpmnProcessId();
          boolean isUsual =
              id.equals(processId)
                  || (file.processes().size() > 1 && !process.triggeredStarts().isEmpty());
          add(name, Kind.PROCESS, id, isUsual, Set.of(Place.ofModel(PartKind.PROCESS, id)));
        }
      }
      case ProcessReader.Decisions(DecisionModel model, _) -> {
        List<String> ids = model.decisions().stream().map(DecisionModel.Decision::id).toList();
        boolean isUsual =
            !Collections.disjoint(ids, calledIds) || defaults.isDeployed(Kind.DECISION, ids);
        var all = new HashSet<Place>();
        ids.forEach(id -> all.add(Place.ofModel(PartKind.DECISION, id)));
        for (String id : ids) {
          Set<Place> own = Set.of(Place.ofModel(PartKind.DECISION, id));
          add(name, Kind.DECISION, id, isUsual, isUsual ? own : all);
        }
      }
      case ProcessReader.Document form ->
          add(name, Kind.FORM, form.id(), true, Set.of(Place.ofModel(PartKind.FORM, form.id())));
      case ProcessReader.Unreadable _ -> {}
    }
  }

  private void add(String fileName, Kind kind, String id, boolean isUsual, Set<Place> places) {
    Set<String> others = otherIds.computeIfAbsent(kind, defaults::ids);
    if (calledIds.contains(id) || others.contains(id) || defaults.isDeployed(kind, List.of(id)))
      return;
    String similarId = similarTo(id, others);
    if (isUsual && similarId == null) return;
    var model = new UnusedModel(fileName, id, similarId, acceptances.accept(id + "/new"));
    candidates.add(new Candidate(model, places));
  }

  /// If the files also have the similar model, no ID is missing from them.
  private @Nullable String similarTo(String id, Set<String> deployedIds) {
    return Likeness.nearest(
        id, deployedIds.stream().filter(each -> !givenIds.contains(each)).toList());
  }

  /// Those that runs have not used.
  List<UnusedModel> unusedIn(Set<Place> reached) {
    return candidates.stream()
        .filter(each -> Collections.disjoint(reached, each.places))
        .map(Candidate::model)
        .toList();
  }
}
