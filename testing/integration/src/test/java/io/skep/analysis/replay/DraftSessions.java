package io.skep.analysis.replay;

import static io.skep.domain.engine.EngineFixture.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.skep.analysis.run.DraftRunsUseCase_Factory;
import io.skep.devtools.scenario.TestRunner;
import io.skep.devtools.scenario.TextReport;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.json.JsonObject;
import io.skep.domain.search.QueryRejectedException;
import io.skep.port.in.TenantScope;
import io.skep.port.in.draft.DraftFiles;
import io.skep.port.in.draft.DraftRuns;
import io.skep.port.in.draft.DraftRuns.Action;
import io.skep.port.in.draft.DraftRuns.Result;
import io.skep.port.in.draft.DraftRuns.Script;
import io.skep.port.in.draft.DraftRuns.Step;
import io.skep.port.in.query.InstanceScenarios.ScenarioFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/// Models, an engine with a history, and sessions of the editor, for the tests of draft runs.
abstract class DraftSessions {
  static final long TIME_MS = 1_772_409_600_000L;
  static final Resource SHOP =
      model(
          "shop",
          """
      <startEvent id="ordered"/>
      <sequenceFlow id="f1" sourceRef="ordered" targetRef="review"/>
      <userTask id="review" name="Review order"><extensionElements><zeebe:userTask/><zeebe:formDefinition formId="review"/>
        <zeebe:taskListeners><zeebe:taskListener eventType="completing" type="audit"/></zeebe:taskListeners></extensionElements></userTask>
      <sequenceFlow id="f2" sourceRef="review" targetRef="deliver"/>
      <callActivity id="deliver" name="Deliver"><extensionElements><zeebe:calledElement processId="delivery" propagateAllChildVariables="false"/></extensionElements>
        <multiInstanceLoopCharacteristics><extensionElements><zeebe:loopCharacteristics inputCollection="=items" inputElement="item"/></extensionElements></multiInstanceLoopCharacteristics>
      </callActivity>
      <boundaryEvent id="lost" attachedToRef="deliver"><errorEventDefinition errorRef="lost-error"/></boundaryEvent>
      <boundaryEvent id="daily" attachedToRef="deliver" cancelActivity="false"><timerEventDefinition><timeCycle>R/P1D</timeCycle></timerEventDefinition></boundaryEvent>
      <boundaryEvent id="recalled" attachedToRef="deliver" cancelActivity="false"><signalEventDefinition signalRef="recall-signal"/></boundaryEvent>
      <sequenceFlow id="f3" sourceRef="lost" targetRef="help"/>
      <adHocSubProcess id="help"><userTask id="call"><extensionElements><zeebe:formDefinition formId="review"/></extensionElements></userTask></adHocSubProcess>
      <sequenceFlow id="f4" sourceRef="help" targetRef="agent"/>
      <adHocSubProcess id="agent"><extensionElements><zeebe:taskDefinition type="agent"/></extensionElements><task id="search"/></adHocSubProcess>
      """);
  static final Resource DELIVERY =
      model(
          "delivery",
          """
      <startEvent id="packed"/>
      <sequenceFlow id="d1" sourceRef="packed" targetRef="drive"/>
      <serviceTask id="drive" name="review"><extensionElements><zeebe:taskDefinition type="review"/></extensionElements></serviceTask>
      <sequenceFlow id="d2" sourceRef="drive" targetRef="received"/>
      <receiveTask id="received" messageRef="receipt-message"/>
      """);
  static final Resource FORM =
      Production.file("review.form", "{\"id\":\"review\",\"type\":\"default\",\"components\":[]}");
  static final Resource DECISION =
      Production.file(
          "rules.dmn",
          """
      <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="rules" name="Rules" namespace="test">
        <decision id="doubled" name="Doubled"><variable name="doubled"/><literalExpression><text>u * 2</text></literalExpression></decision>
      </definitions>
      """);

  @TempDir Path directory;
  Production production;
  DraftRuns runs;

  @BeforeEach
  void start(@TempDir Path history) {
    production = new Production(history);
    production.rememberResults();
    runs = DraftRunsUseCase_Factory.newInstance(production.drafts);
  }

  @AfterEach
  void stop() {
    production.close();
  }

  static Resource model(String id, String content) {
    return Production.file(
        id + ".bpmn",
        """
        <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="x">
          <error id="lost-error" errorCode="LOST: 1"/><signal id="recall-signal" name="recall #2"/>
          <message id="receipt-message" name="Goods: received"><extensionElements><zeebe:subscription correlationKey="=item"/></extensionElements></message>
          <process id="%s" isExecutable="true">%s</process>
        </definitions>
        """
            .formatted(id, content));
  }

  static Resource script(String expression) {
    return model(
        "p",
        """
        <startEvent id="s"/><sequenceFlow id="f" sourceRef="s" targetRef="t"/>
        <scriptTask id="t"><extensionElements><zeebe:script expression="=%s" resultVariable="result"/></extensionElements></scriptTask>
        """
            .formatted(expression));
  }

  static Resource changed(Resource file, String from, String to) {
    return Production.file(file.name(), new String(file.content(), UTF_8).replace(from, to));
  }

  /// What a user of the editor has: files, and the steps so far.
  final class Session {
    private final String processId;
    private final JsonObject variables;
    final List<Step> steps = new ArrayList<>();
    List<String> formFields = List.of();
    List<Resource> files;
    TenantScope scope = TenantScope.OFF;

    Session(String processId, String variables, Resource... files) {
      this.processId = processId;
      this.variables = json(variables.replace('\'', '"'));
      this.files = List.of(files);
    }

    Result run(String scenarioName) {
      var script =
          new Script(
              processId, "", variables, formFields, TIME_MS, List.copyOf(steps), scenarioName);
      return runs.run(scope, new DraftFiles(files, Tenants.DEFAULT), script)
          .toCompletableFuture()
          .join();
    }

    Result run() {
      return run(null);
    }

    List<Step> offered() {
      return run().waiting().stream().flatMap(wait -> wait.steps().stream()).toList();
    }

    /// Takes the newest of the offered steps with each action.
    Session take(Action... actions) {
      for (Action action : actions)
        steps.add(offered().stream().filter(step -> step.action() == action).toList().getLast());
      return this;
    }

    String refusal() {
      Throwable cause = assertThrows(CompletionException.class, this::run).getCause();
      return assertInstanceOf(QueryRejectedException.class, cause).getMessage();
    }

    String report(ScenarioFile scenario) throws IOException {
      Path folder = Files.createTempDirectory(directory, "models");
      for (Resource file : files) Files.write(folder.resolve(file.name()), file.content());
      Files.writeString(folder.resolve(scenario.name()), scenario.content());
      var text = new StringWriter();
      TextReport.printFailures(
          new TestRunner(production.reader).run(List.of(folder)), new PrintWriter(text));
      return text.toString().strip();
    }

    ScenarioFile assertSavedPasses(String name, String hint) throws IOException {
      ScenarioFile scenario = run(name).scenario();
      assertEquals("1 passed, 0 failed", report(scenario), () -> hint + "\n" + scenario.content());
      return scenario;
    }
  }

  Session shop() {
    return new Session("shop", "{'items':['ink','pen']}", SHOP, DELIVERY, FORM);
  }

  static Step with(Step step, JsonObject variables) {
    return new Step(step.action(), step.target(), step.index(), step.argument(), variables);
  }
}
