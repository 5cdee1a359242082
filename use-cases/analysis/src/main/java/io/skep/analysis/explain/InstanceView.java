package io.skep.analysis.explain;

import io.skep.analysis.past.ElementRun;
import io.skep.analysis.past.HistoryReader;
import io.skep.analysis.past.NotReplayable;
import io.skep.analysis.past.Past;
import io.skep.analysis.past.PastReader;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Hit;
import io.skep.port.in.query.InstanceExplanations.Change;
import io.skep.port.in.query.InstanceExplanations.Step;
import io.skep.port.in.query.InstanceExplanations.StepKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// An instance as it is reconstructed for one request.
record InstanceView(
    HistoryReader reader, Past past, Models models, Timeline timeline, PastFeatures features) {
  /// @param focusKey see [PastReader#abbreviated]
  static InstanceView read(HistoryReader reader, ProcessReader language, long key, long focusKey) {
    Hit instance = reader.one(Entity.PROCESS_INSTANCE, key);
    Past past = PastReader.abbreviated(reader, instance, focusKey);
    var models = new Models(reader, instance, language);
    return new InstanceView(
        reader, past, models, new Timeline(past, models), new PastFeatures(reader, past, models));
  }

  /// @throws NotReplayable if the instance is too large
  List<Moment> moments() {
    if (past.isPartial()) throw NotReplayable.tooLarge();
    return timeline.moments();
  }

  /// One for each of [#moments].
  List<Step> steps() {
    List<Moment> moments = moments();
    Map<Moment, List<VariableVersion>> changes =
        timeline.versions().stream().collect(Collectors.groupingBy(VariableVersion::since));
    var actors = new Actors(reader, past.instance().id());
    var resolved = new HashMap<Moment, List<Long>>();
    var ordered = new TreeSet<>(moments);
    timeline
        .resolutions()
        .forEach(
            (key, at) -> {
              Moment next = ordered.ceiling(at);
              if (next != null) resolved.computeIfAbsent(next, _ -> new ArrayList<>()).add(key);
            });
    var left = new HashSet<String>();
    var steps = new ArrayList<Step>();
    for (Moment moment : moments) {
      ElementRun run = past.run(moment.elementKey());
      List<VariableVersion> set = changes.getOrDefault(moment, List.of());
      if (moment.kind() == StepKind.COMPLETED) left.add(run.elementId());
      steps.add(
          new Step(
              moment.kind(),
              moment.timeMs(),
              run.key(),
              run.elementId(),
              actorOf(moment, set, actors),
              moment.kind() == StepKind.STARTED ? flowsInto(run, left) : List.of(),
              set.stream().map(InstanceView::change).toList(),
              moment.kind() == StepKind.INCIDENT ? moment.afterKey() : 0,
              resolved.getOrDefault(moment, List.of())));
    }
    return steps;
  }

  private static Change change(VariableVersion version) {
    return new Change(
        version.variable().key(),
        version.scopeKey(),
        version.name(),
        Reads.abbreviated(version.text()),
        version.isInferred());
  }

  private static @Nullable String actorOf(Moment moment, List<VariableVersion> set, Actors actors) {
    if (moment.kind() == StepKind.VARIABLES_SET && !set.isEmpty())
      return actors.whoSet(set.getFirst().variable().key(), moment.timeMs());
    return moment.kind() == StepKind.COMPLETED ? actors.whoCompleted(moment.elementKey()) : null;
  }

  /// @param left the ids of the elements that have completed so far
  private List<String> flowsInto(ElementRun run, Set<String> left) {
    ProcessModel model = models.of(run);
    Element element = models.elementOf(run);
    if (model == null || element == null) return List.of();
    return element.node().incoming().stream()
        .filter(flow -> left.contains(model.element(flow.source()).id()))
        .map(Flow::id)
        .toList();
  }
}
