package io.skep.analysis.run;

import io.skep.analysis.replay.Draft;
import io.skep.analysis.replay.DraftModels;
import io.skep.analysis.replay.ScenarioVariables;
import io.skep.analysis.replay.ScenarioYaml;
import io.skep.analysis.scenario.Check;
import io.skep.analysis.scenario.Check.InstanceState;
import io.skep.analysis.scenario.Scenario;
import io.skep.analysis.scenario.ScenarioResult;
import io.skep.analysis.scenario.ScenarioRun;
import io.skep.analysis.scenario.Waiting;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.json.JsonObject;
import io.skep.domain.limit.Footprint;
import io.skep.port.in.query.InstanceScenarios.ScenarioFile;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Writes a run as a scenario that expects its outcome, and runs the scenario before it returns it.
final class SavedRun {
  private static final int MAX_NAME_CHARACTERS = 60;

  private final ScriptRun played;
  private final DraftModels models;
  private final Draft draft;
  private final List<String> notes = new ArrayList<>();

  /// @param played whose steps have all succeeded
  SavedRun(ScriptRun played, DraftModels models, Draft draft) {
    this.played = played;
    this.models = models;
    this.draft = draft;
  }

  ScenarioFile file() {
    Scenario outline = played.scenario();
    var complete =
        new Scenario(
            outline.name(), 0, outline.start(), outline.environment(), outline.steps(), checks());
    ScenarioResult result = resultOf(complete);
    if (!result.passed())
      throw ScriptRun.invalid(
          "Expected the scenario of this run to pass, but it fails: "
              + result.failures().getFirst().message());
    Scenario saved = ScenarioVariables.withoutUnused(complete, one -> resultOf(one).passed());
    if (!models.deployedNames().isEmpty())
      notes.add(
          "The run took these from the cluster, so add their files: "
              + String.join(", ", models.deployedNames()));
    draft.take(Footprint.of(played.run().variables()));
    String content = ScenarioYaml.of(saved, notes, played.inheritedRules());
    return new ScenarioFile(fileName(outline), content, notes);
  }

  private ScenarioResult resultOf(Scenario scenario) {
    try (var again = new ScriptRun(scenario, models, draft)) {
      return again.run().run();
    }
  }

  private List<Check> checks() {
    ScenarioRun run = played.run();
    String processId = played.scenario().start().processId();
    var checks = new ArrayList<Check>();
    checks.add(new Check.HasState(0, run.state()));
    checks.add(new Check.HasPath(0, run.path()));
    // An ad-hoc sub-process can wait at an element that a scenario cannot name.
    var waitsAt = new Check.WaitsAt(0, run.waitsAt());
    if (run.state() == InstanceState.ACTIVE && run.satisfies(waitsAt)) checks.add(waitsAt);
    List<String> ofOthers =
        run.visits().keySet().stream()
            .filter(visit -> !visit.processId().equals(processId))
            .filter(
                visit ->
                    played
                            .sandbox()
                            .state()
                            .processes()
                            .latest(visit.processId(), Tenants.DEFAULT)
                            .model()
                            .find(visit.id())
                        != null)
            .map(visit -> visit.processId() + "/" + visit.id())
            .toList();
    if (!ofOthers.isEmpty()) checks.add(new Check.Visited(0, ofOthers));
    List<Check.ExpectedIncident> incidents =
        Waiting.incidents(played.sandbox()).stream()
            .map(incident -> new Check.ExpectedIncident(incident.name(), null, ""))
            .toList();
    if (!incidents.isEmpty()) checks.add(new Check.HasIncidents(0, incidents));
    JsonObject variables = stableVariables(checks);
    if (!variables.isEmpty()) checks.add(new Check.HasVariables(0, variables));
    return checks;
  }

  /// Keys and random values change with the files next to a scenario. A run with other ones shows
  /// what depends on them.
  private JsonObject stableVariables(List<Check> course) {
    try (var other = new ScriptRun(played.scenario(), models, draft)) {
      other
          .sandbox()
          .process(
              new PublishMessage(
                  "skep:other-keys", "", 0, "", JsonObject.empty(), Tenants.DEFAULT));
      if (other.play() != null || !course.stream().allMatch(other.run()::satisfies))
        notes.add(
            "The path depends on random values or keys, so the scenario can fail after other files change");
      JsonObject all = played.run().variables();
      var stable = new JsonObject.Builder();
      var omitted = new ArrayList<String>();
      for (int i = 0; i < all.size(); i++) {
        JsonObject one = new JsonObject.Builder().append(all.name(i), all, i).build();
        if (other.run().satisfies(new Check.HasVariables(0, one)))
          stable.append(all.name(i), all, i);
        else omitted.add(all.name(i));
      }
      if (!omitted.isEmpty())
        notes.add(
            "These variables are not checked, because they differ between runs: "
                + String.join(", ", omitted));
      return stable.build();
    }
  }

  private static String fileName(Scenario scenario) {
    // File names stay ASCII, because a JVM in the C locale cannot open others.
    String words =
        Normalizer.normalize(scenario.name(), Normalizer.Form.NFKD)
            .replaceAll("\\p{M}", "")
            .toLowerCase(Locale.ROOT)
            .replaceAll("[^a-z0-9]+", "-");
    String name =
        words.substring(0, Math.min(words.length(), MAX_NAME_CHARACTERS)).replaceAll("^-|-$", "");
    return (name.isEmpty() ? "scenario" : name) + ".test.yaml";
  }
}
