package io.skep.analysis.replay;

import io.skep.analysis.past.HistoryReader;
import io.skep.analysis.past.NotReplayable;
import io.skep.analysis.past.Past;
import io.skep.analysis.past.PastReader;
import io.skep.analysis.scenario.InheritedRules;
import io.skep.analysis.scenario.Scenario;
import io.skep.analysis.scenario.ScenarioRun;
import io.skep.domain.engine.Rejection;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.json.JsonObject;
import io.skep.domain.limit.Footprint;
import io.skep.domain.search.QueryRejectedException;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Hit;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.InstanceScenarios;
import io.skep.port.in.query.Queries;
import jakarta.inject.Inject;
import jakarta.inject.Provider;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/// Turns the recording of an instance into a scenario, and runs the scenario before it returns it.
final class InstanceScenariosUseCase implements InstanceScenarios {
  private static final int MAX_NAME_CHARACTERS = 100;

  private final Queries queries;
  private final Provider<ProcessReader> reader;
  private final ReplayThreads threads;

  @Inject
  InstanceScenariosUseCase(Queries queries, Provider<ProcessReader> reader, ReplayThreads threads) {
    this.queries = queries;
    this.reader = reader;
    this.threads = threads;
  }

  @Override
  public CompletionStage<ScenarioFile> of(TenantScope scope, long processInstanceKey) {
    return threads.compute(
        memory -> of(new HistoryReader(queries, scope, memory), processInstanceKey));
  }

  private ScenarioFile of(HistoryReader history, long key) {
    Hit instance = history.one(Entity.PROCESS_INSTANCE, key);
    if (ProcessInstanceFields.END_DATE.of(instance) == null)
      throw new QueryRejectedException(
          Rejection.Reason.INVALID_STATE,
          "Expected process instance %d to have ended, but it is still running".formatted(key));
    try {
      Past past = PastReader.whole(history, List.of(instance), history.memory().part()).getFirst();
      var library = new ModelLibrary(history, reader.get());
      var allowance = Allowance.fromNow(history.scope().masked(), history.memory());
      Recording recording = Recording.of(past, library, allowance, List.of(), null);
      ModelSet models = library.originalOf(past);
      return save(recording, models, library.inheritedIn(models), allowance);
    } catch (NotReplayable e) {
      throw new QueryRejectedException(
          Rejection.Reason.INVALID_STATE,
          "Expected to find the inputs of process instance %d in the history, but that is not possible (%s). %s"
              .formatted(key, e.obstacle(), e.description()));
    }
  }

  private static ScenarioFile save(
      Recording recording, ModelSet models, List<InheritedRules> inherited, Allowance allowance) {
    Predicate<Scenario> passes =
        scenario -> {
          try (Allowance ofRun = allowance.part()) {
            var run = new ScenarioRun(scenario, models, models.files(), (_, _) -> "");
            run.sandbox().limitMemory(ofRun);
            return run.run().passed();
          }
        };
    Scenario best = null;
    List<String> omitted = List.of();
    for (boolean keepsTimes : List.of(false, true)) {
      Scenario scenario;
      List<String> unchecked;
      try (Allowance ofDraft = allowance.part()) {
        var draft = new ScenarioDraft(recording, models, ofDraft, keepsTimes);
        scenario = draft.build();
        unchecked = draft.omittedVariables();
      }
      boolean isBetter = best == null || unchecked.size() < omitted.size();
      if (scenario == null || !isBetter || !passes.test(scenario)) continue;
      best = scenario;
      omitted = unchecked;
      if (omitted.isEmpty()) break;
    }
    if (best == null) throw notRepeatable(recording);
    Scenario found = ScenarioVariables.withoutUnused(best, passes);
    List<String> notes = notes(recording, omitted, allowance);
    allowance.take(textBytes(recording));
    return new ScenarioFile(fileName(recording), ScenarioYaml.of(found, notes, inherited), notes);
  }

  /// The heap for the variables of the file, on their way into the response.
  private static long textBytes(Recording recording) {
    long bytes = Footprint.of(recording.trace().variables());
    for (Input input : recording.inputs().all()) bytes += Footprint.of(input.variables());
    return bytes;
  }

  private static List<String> notes(
      Recording recording, List<String> omitted, Allowance allowance) {
    var notes = new ArrayList<String>();
    var masked = new TreeSet<>(recording.maskedReads());
    JsonObject variables = recording.trace().variables();
    for (int i = 0; i < variables.size(); i++)
      if (allowance.masked().has(variables.name(i))) masked.add(variables.name(i));
    if (!masked.isEmpty())
      notes.add(
          "The values of these variables are masked, and are not checked: "
              + String.join(", ", masked));
    if (!recording.maskedReads().isEmpty())
      notes.add(
          "Expressions read masked variables, so expected values may differ from those of the real instance");
    if (!omitted.isEmpty())
      notes.add(
          "These variables are not checked, because they differ between runs: "
              + String.join(", ", omitted));
    return notes;
  }

  private static String fileName(Recording recording) {
    String id = recording.processId().replaceAll("[^\\w-]", "_");
    return "%s-%d.test.yaml"
        .formatted(
            id.substring(0, Math.min(id.length(), MAX_NAME_CHARACTERS)),
            recording.processInstanceKey());
  }

  private static QueryRejectedException notRepeatable(Recording recording) {
    return new QueryRejectedException(
        Rejection.Reason.INVALID_STATE,
        "Expected a scenario with the inputs of process instance %d to take the same path, but it does not. The path may depend on random values, keys or other instances"
            .formatted(recording.processInstanceKey()));
  }
}
