package io.skep.analysis.replay;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.createCommand;
import static io.skep.domain.engine.EngineFixture.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.devtools.scenario.TestRunner;
import io.skep.devtools.scenario.TextReport;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.BpmnWriter;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.ModelGenerator;
import io.skep.domain.engine.ModelGenerator.Surroundings;
import io.skep.domain.engine.OpenProfile;
import io.skep.domain.engine.PortableProfile;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.CreateClusterVariable;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.element.ElementEvent.ElementActivating;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.engine.process.signal.SignalCommand.BroadcastSignal;
import io.skep.domain.engine.process.timer.TimerCommand.TriggerDue;
import io.skep.port.in.query.InstanceScenarios.ScenarioFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Saves instances from a real history, and runs the files as `skep test` does.
///
/// `-Dmodels=` sets the number of generated models, and `-Dseed=` the first seed.
@Tag("slow")
@Tag("analysis")
class SavedScenariosTest {
  private static final int MODELS = Integer.getInteger("models", 5);
  private static final long FIRST_SEED =
      Long.getLong("seed", Long.getLong("firstSeed", System.nanoTime()));
  private static final int INSTANCES = 4;
  private static final int STEPS = 60;
  private static final String DECISION =
      """
      <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="rules" name="Rules" namespace="test">
        <decision id="doubled" name="Doubled">
          <variable name="doubled"/><literalExpression><text>u * 2</text></literalExpression>
        </decision>
      </definitions>
      """;

  @TempDir Path directory;
  private Production production;
  private int saved;
  private long currentSeed;

  @BeforeEach
  void start(@TempDir Path history) {
    production = new Production(history);
  }

  @AfterEach
  void stop() {
    production.close();
  }

  @Test
  void shouldWriteOnlyTheTimeThatTimersNeed() throws IOException {
    Resource model = model("price * 2");

    ScenarioFile file = save(runOrder(model, "{\"price\":4}"));

    assertEquals(
        """
        process: order
        time: 2026-03-02T00:00:00Z
        variables: {price: 4}
        steps:
          - complete: charge
            variables: {paid: true}
          - wait: 1h 30m
        expect:
          state: completed
          path: [start, charge, pause, total]
          variables: {price: 4, paid: true, result: 8}
        """,
        file.content().substring(file.content().indexOf("process:")));
    assertPass(List.of(file), model);
    assertTrue(
        report(List.of(file), model("price * 3")).contains("result: expected 8, but was 12"));
  }

  @Test
  void shouldKeepTheTimesIfAValueDependsOnThem() throws IOException {
    Resource model = model("string(now())");

    ScenarioFile file = save(runOrder(model, "{}"));

    assertTrue(file.content().contains("timers: manual"), file.content());
    assertEquals(List.of(), file.notes());
    assertPass(List.of(file), model);
  }

  @Test
  void shouldNotExpectRandomValues() throws IOException {
    Resource model = model("random number()");

    ScenarioFile file = save(runOrder(model, "{}"));

    assertTrue(file.notes().getFirst().endsWith("differ between runs: result"), file::toString);
    assertPass(List.of(file), model);
  }

  @Test
  void shouldIncludeOnlyTheClusterVariablesThatItNeeds() throws IOException {
    for (String name : List.of("other", "rate", "unrelated"))
      production.process(new CreateClusterVariable(name, "3".getBytes(UTF_8), ""));
    Resource model = model("camunda.vars.env.rate");

    ScenarioFile file = save(runOrder(model, "{}"));

    assertTrue(file.content().contains("clusterVariables: {rate: 3}\n"), file.content());
    assertPass(List.of(file), model);
  }

  @Test
  void shouldKeepTheClusterVariablesOfTheTenantApart() throws IOException {
    production.process(new CreateClusterVariable("rate", "3".getBytes(UTF_8), ""));
    production.process(new CreateClusterVariable("rate", "5".getBytes(UTF_8), Tenants.DEFAULT));
    Resource model = model("camunda.vars.cluster.rate * camunda.vars.tenant.rate");

    ScenarioFile file = save(runOrder(model, "{}"));

    assertTrue(
        file.content().contains("clusterVariables: {rate: 3}\ntenantVariables: {rate: 5}\n"),
        file.content());
    assertPass(List.of(file), model);
  }

  @Test
  void shouldKeepAnyValueAsItIs() throws IOException {
    Resource model = model("count(values) + string length(values[1])");
    String variables =
        """
        {"values": ["a\\n# b: \\"c\\" \\u0000\\u007f\\u0085\\u2028\\ufeff\\uffff 😀 \\\\", "null", "01", 1e-7, -0.5, 1E30, [], {}],
         "null": null, "<<": {"a": 1}, "": 1, "a b: c": true, "1": {"%s": 2}}
        """
            .formatted("k".repeat(2_000));

    ScenarioFile file = save(runOrder(model, variables));

    assertEquals(List.of(), file.notes());
    assertPass(List.of(file), model);
  }

  @Test
  void shouldPassForInstancesOfGeneratedBpmn() throws IOException {
    for (long seed = FIRST_SEED; goesOn(seed); seed++) {
      var random = new SplittableRandom(seed);
      String id = "portable" + seed;
      Resource model =
          Production.file(id + ".bpmn", BpmnWriter.write(ModelGenerator.portable(id, random)));
      production.deploy(model);
      var files = new ArrayList<ScenarioFile>();
      for (int i = 0; i < INSTANCES; i++) {
        String variables = PortableProfile.VARIABLES.formatted(id + "-" + i).replace('\'', '"');
        files.addAll(runAndSave(createCommand(id, variables), random));
      }
      if (!files.isEmpty()) assertPass(files, model);
    }
  }

  @Test
  void shouldPassForInstancesOfModelsWithAllElements() throws IOException {
    Resource decision = Production.file("rules.dmn", DECISION);
    var surroundings = new Surroundings(List.of("a", "b"), 120, "doubled");
    String variables = "{\"u\":1,\"%s\":\"p\"}".formatted(OpenProfile.KEY);
    List<Command> starts =
        List.of(
            createCommand("one", variables),
            new PublishMessage(OpenProfile.STARTING, "p", 0, "", json(variables), TENANT),
            new BroadcastSignal(OpenProfile.STARTING, json(variables), TENANT));
    for (long seed = FIRST_SEED; goesOn(seed); seed++) {
      var random = new SplittableRandom(seed);
      Resource called =
          production.file(
              ModelGenerator.repeatable(OpenProfile.CALLED, random, surroundings).build());
      Resource caller =
          production.file(ModelGenerator.repeatable("one", random, surroundings).build());
      production.deploy(decision, called, caller);
      var files = new ArrayList<ScenarioFile>();
      for (int i = 0; i < INSTANCES; i++)
        files.addAll(runAndSave(starts.get(i % starts.size()), random));
      if (!files.isEmpty()) assertPass(files, decision, called, caller);
    }
  }

  /// Returns nothing if the command starts no instance.
  private List<ScenarioFile> runAndSave(Command start, SplittableRandom random) {
    production.process(start);
    long key =
        production.engine.events().stream()
            .filter(ElementActivating.class::isInstance)
            .mapToLong(event -> event.key())
            .findFirst()
            .orElse(0);
    new RandomWorld(production.engine, production::process, random).run(STEPS);
    if (key == 0) return List.of();
    saved++;
    return List.of(save(key));
  }

  /// Not every command starts an instance, so it takes more models if too few were saved.
  private boolean goesOn(long seed) {
    long models = seed - FIRST_SEED;
    assertTrue(models < 2L * MODELS + 20, () -> saved + " were saved with -Dseed=" + FIRST_SEED);
    currentSeed = seed;
    return models < MODELS || saved < MODELS * INSTANCES / 2;
  }

  private static Resource model(String result) {
    return Production.file(
        "order.bpmn",
        """
        <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="x">
          <process id="order" isExecutable="true">
            <startEvent id="start"/><sequenceFlow id="a" sourceRef="start" targetRef="charge"/>
            <serviceTask id="charge"><extensionElements><zeebe:taskDefinition type="pay"/></extensionElements></serviceTask>
            <sequenceFlow id="b" sourceRef="charge" targetRef="pause"/>
            <intermediateCatchEvent id="pause">
              <timerEventDefinition><timeDuration>PT90M</timeDuration></timerEventDefinition>
            </intermediateCatchEvent>
            <sequenceFlow id="c" sourceRef="pause" targetRef="total"/>
            <scriptTask id="total">
              <extensionElements><zeebe:script expression="=%s" resultVariable="result"/></extensionElements>
            </scriptTask>
          </process>
        </definitions>
        """
            .formatted(result));
  }

  private long runOrder(Resource model, String variables) {
    production.deploy(model);
    var created = (Answer.InstanceCreated) production.process(createCommand("order", variables));
    production.engine.skipTo(production.engine.nowMs() + 5_000);
    production.process(
        new CompleteJob(production.engine.jobs().getFirst().key(), json("{\"paid\":true}")));
    production.engine.skipTo(production.engine.nextDueAtMs() + 7);
    production.process(new TriggerDue());
    return created.processInstanceKey();
  }

  private ScenarioFile save(long key) {
    return production.save(key).join();
  }

  private void assertPass(List<ScenarioFile> files, Resource... models) throws IOException {
    String report = report(files, models).strip();
    assertEquals(
        files.size() + " passed, 0 failed",
        report,
        () -> "seed " + currentSeed + ": " + report + files);
  }

  private String report(List<ScenarioFile> files, Resource... models) throws IOException {
    Path folder = Files.createTempDirectory(directory, "models");
    for (Resource model : models) Files.write(folder.resolve(model.name()), model.content());
    for (ScenarioFile file : files) Files.writeString(folder.resolve(file.name()), file.content());
    var text = new StringWriter();
    TextReport.printFailures(
        new TestRunner(production.reader).run(List.of(folder)), new PrintWriter(text));
    return text.toString();
  }
}
