package io.skep.analysis.run;

import io.skep.analysis.explain.RunExplainer;
import io.skep.analysis.replay.Draft;
import io.skep.analysis.replay.DraftModels;
import io.skep.analysis.replay.Drafts;
import io.skep.analysis.sandbox.Sandbox;
import io.skep.analysis.scenario.ScenarioResult.Visit;
import io.skep.analysis.scenario.ScenarioRun;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.CreateClusterVariable;
import io.skep.domain.engine.process.decision.DecisionCommand.EvaluateDecision;
import io.skep.domain.engine.process.decision.DecisionResult;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.json.JsonObject;
import io.skep.domain.limit.Footprint;
import io.skep.port.in.TenantScope;
import io.skep.port.in.draft.DraftFiles;
import io.skep.port.in.draft.DraftRuns;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Repeats the whole script for each request, on the replay thread.
final class DraftRunsUseCase implements DraftRuns {
  private final Drafts drafts;

  @Inject
  DraftRunsUseCase(Drafts drafts) {
    this.drafts = drafts;
  }

  @Override
  public CompletionStage<Result> run(TenantScope scope, DraftFiles files, Script script) {
    return drafts.compute(scope, files, draft -> run(script, new DraftModels(draft), null, draft));
  }

  /// @param known ends the script early
  private static Result run(
      Script script, DraftModels models, @Nullable Misfit known, Draft draft) {
    int steps = known == null ? script.steps().size() : known.index();
    Misfit misfit;
    try (var played = new ScriptRun(ScriptRun.scenarioOf(script, steps, models), models, draft)) {
      var explainer = new RunExplainer(played.sandbox(), models.names(), draft);
      played.sandbox().observe(explainer);
      misfit = played.play(explainer::onEvent);
      if (misfit == null) {
        ScenarioRun run = played.run();
        draft.take(Footprint.of(run.variables()));
        var next =
            new NextSteps(run.sandbox(), models.names(), script.processId(), draft, explainer);
        boolean isSaved = known == null && script.scenarioName() != null;
        return new Result(
            State.valueOf(run.state().name()),
            run.variables(),
            reached(run),
            next.listed(),
            next.count(),
            known,
            isSaved ? new SavedRun(played, models, draft).file() : null,
            models.warnings(),
            explainer.warnings());
      }
    }
    // A step may have had effects before it failed.
    return run(script, models, misfit, draft);
  }

  private static List<Reached> reached(ScenarioRun run) {
    Sandbox sandbox = run.sandbox();
    // The body of a multi-instance activity counts only while it has no iterations.
    Map<List<String>, Integer> active =
        count(
            sandbox.elements().stream()
                .filter(one -> Visit.isCounted(one.element().type()) || !one.hasChildren())
                .map(one -> one.place()));
    Map<List<String>, Integer> incidents =
        count(sandbox.incidents().stream().map(one -> one.place()));
    var visits = new LinkedHashMap<List<String>, Integer>();
    run.visits()
        .forEach((visit, times) -> visits.put(List.of(visit.processId(), visit.id()), times));
    // Such a body may not have entered its activity.
    active.keySet().forEach(key -> visits.putIfAbsent(key, 0));
    var reached = new ArrayList<Reached>();
    visits.forEach(
        (key, times) ->
            reached.add(
                new Reached(
                    key.getFirst(),
                    key.getLast(),
                    times,
                    active.getOrDefault(key, 0),
                    incidents.getOrDefault(key, 0))));
    return reached;
  }

  /// By the IDs of process and element.
  private static Map<List<String>, Integer> count(Stream<Place> places) {
    var counts = new LinkedHashMap<List<String>, Integer>();
    places.forEach(
        place ->
            counts.merge(
                List.of(place.definition().bpmnProcessId(), place.element().id()),
                1,
                Integer::sum));
    return counts;
  }

  @Override
  public CompletionStage<Evaluation> evaluate(
      TenantScope scope, DraftFiles files, String decisionId, JsonObject variables, long timeMs) {
    return drafts.compute(
        scope,
        files,
        draft -> {
          var models = new DraftModels(draft);
          var sandbox = new Sandbox(models, timeMs, 0);
          sandbox.limitMemory(draft);
          var explainer = new RunExplainer(sandbox, models.names(), draft);
          sandbox.observe(explainer);
          accepted(sandbox.deploy(models.files()));
          for (CreateClusterVariable each : models.clusterVariables())
            accepted(sandbox.process(each));
          Answer answer =
              sandbox.process(new EvaluateDecision(decisionId, -1, variables, Tenants.DEFAULT));
          DecisionResult result = ((Answer.DecisionEvaluated) accepted(answer)).result();
          return new Evaluation(result, explainer.warnings());
        });
  }

  private static Answer accepted(Answer answer) {
    if (answer instanceof Rejection rejection) throw ScriptRun.invalid(rejection.message());
    return answer;
  }
}
