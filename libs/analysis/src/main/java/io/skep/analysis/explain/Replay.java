package io.skep.analysis.explain;

import static java.util.Objects.requireNonNullElse;

import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.view.Entity;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.value.JobState;
import io.skep.policy.access.PermissionBypass;
import io.skep.port.in.TenantScope;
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
record Replay(
    HistoryReader reader,
    InstanceHistory history,
    Models models,
    Actors actors,
    ElementOrder order,
    VariableTimeline variables) {

  /// @param focusKey see [InstanceHistory#read]
  static Replay read(HistoryReader reader, ProcessReader language, long key, long focusKey) {
    Hit instance = reader.one(Entity.PROCESS_INSTANCE, key);
    var history = InstanceHistory.read(reader, instance, focusKey);
    TenantScope parts = PermissionBypass.toPartsOf(instance, reader.scope());
    var models = new Models(new HistoryReader(reader.queries(), parts, reader.memory()), language);
    var actors = new Actors(reader, key);
    var order = new ElementOrder(history, models);
    return new Replay(
        reader,
        history,
        models,
        actors,
        order,
        new VariableTimeline(history, order, models, actors));
  }

  /// @throws QueryRejectedException if the instance is too large
  List<Moment> moments() {
    if (history.isPartial()) throw InstanceHistory.tooLarge(history.instance().id());
    var all = new TreeSet<>(order.all());
    for (VariableVersion each : variables.all()) all.add(each.since());
    return List.copyOf(all);
  }

  /// One for each of [#moments].
  List<Step> steps() {
    List<Moment> moments = moments();
    Map<Moment, List<VariableVersion>> changes =
        variables.all().stream().collect(Collectors.groupingBy(VariableVersion::since));
    Map<Long, String> workers = workers();
    var left = new HashSet<String>();
    var steps = new ArrayList<Step>();
    for (Moment moment : moments) {
      Run run = history.run(moment.elementKey());
      List<VariableVersion> set = changes.getOrDefault(moment, List.of());
      if (moment.kind() == StepKind.COMPLETED) left.add(run.elementId());
      steps.add(
          new Step(
              moment.kind(),
              moment.timeMs(),
              run.key(),
              run.elementId(),
              actorOf(moment, set, workers),
              moment.kind() == StepKind.STARTED ? flowsInto(run, left) : List.of(),
              set.stream().map(Replay::change).toList()));
    }
    return steps;
  }

  private static Change change(VariableVersion version) {
    return new Change(
        version.variable().id(),
        version.scopeKey(),
        version.name(),
        Reads.abbreviated(version.text()),
        version.isInferred());
  }

  private @Nullable String actorOf(
      Moment moment, List<VariableVersion> set, Map<Long, String> workers) {
    if (moment.kind() == StepKind.VARIABLES_SET && !set.isEmpty())
      return actors.whoSet(set.getFirst().variable().id(), moment.timeMs());
    if (moment.kind() != StepKind.COMPLETED) return null;
    String user = actors.whoCompleted(moment.elementKey());
    return user != null ? user : workers.get(moment.elementKey());
  }

  /// By the key of the element instance.
  private Map<Long, String> workers() {
    Condition completed =
        Condition.all(
            JobFields.PROCESS_INSTANCE_KEY.equalTo(history.instance().id()),
            JobFields.STATE.equalTo(JobState.COMPLETED));
    var workers = new HashMap<Long, String>();
    for (Hit job : reader.some(Entity.JOB, completed).hits()) {
      String worker = requireNonNullElse(JobFields.WORKER.of(job), "");
      Long elementKey = JobFields.ELEMENT_INSTANCE_KEY.of(job);
      if (!worker.isEmpty() && elementKey != null) workers.put(elementKey, worker);
    }
    return workers;
  }

  /// @param left the ids of the elements that have completed so far
  private List<String> flowsInto(Run run, Set<String> left) {
    ProcessModel model = models.of(run);
    Element element = models.elementOf(run);
    if (model == null || element == null) return List.of();
    return element.node().incoming().stream()
        .filter(flow -> left.contains(model.element(flow.source()).id()))
        .map(Flow::id)
        .toList();
  }
}
