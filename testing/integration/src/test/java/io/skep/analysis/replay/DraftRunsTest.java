package io.skep.analysis.replay;

import static io.skep.domain.engine.EngineFixture.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.access.Grants;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.CreateClusterVariable;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.json.JsonObject;
import io.skep.port.in.TenantScope;
import io.skep.port.in.draft.DraftFiles;
import io.skep.port.in.draft.DraftRuns;
import io.skep.port.in.draft.DraftRuns.Action;
import io.skep.port.in.draft.DraftRuns.Kind;
import io.skep.port.in.draft.DraftRuns.Reached;
import io.skep.port.in.draft.DraftRuns.Result;
import io.skep.port.in.draft.DraftRuns.State;
import io.skep.port.in.draft.DraftRuns.Step;
import io.skep.port.in.draft.DraftRuns.Wait;
import io.skep.port.in.query.InstanceScenarios.ScenarioFile;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Steps through drafts, saves the runs, and runs the files as `skep test` does.
@Tag("slow")
@Tag("analysis")
class DraftRunsTest extends DraftSessions {
  @Test
  void shouldOfferTheStepsOfWhatWaits() {
    Session shop = shop();
    Wait task = shop.run().waiting().getFirst();
    assertEquals(
        List.of(Kind.USER_TASK, "Review order", "review"),
        List.of(task.kind(), task.elementName(), task.formId()));

    Result result = shop.take(Action.COMPLETE, Action.COMPLETE, Action.COMPLETE).run();

    assertEquals(
        List.of(
            "COMPLETE delivery/drive null",
            "THROW delivery/drive LOST: 1",
            "FAIL delivery/drive null",
            "PUBLISH Goods: received null",
            "BROADCAST recall #2 null",
            "FIRE daily null"),
        shop.offered().stream()
            .map(step -> step.action() + " " + step.target() + " " + step.argument())
            .toList());
    assertTrue(
        result
            .reached()
            .containsAll(
                List.of(
                    new Reached("shop", "f2", 1, 0, 0),
                    new Reached("shop", "deliver", 2, 2, 0),
                    new Reached("delivery", "drive", 2, 1, 0))),
        result::toString);
    assertEquals(
        "\"ink\"",
        new String(
            result
                .waiting()
                .getFirst()
                .variables()
                .value(result.waiting().getFirst().variables().indexOf("item")),
            UTF_8));
    assertEquals(List.of(), production.engine.elements());
  }

  @Test
  void shouldSaveAScenarioThatFailsAfterAChange() throws IOException {
    Session shop =
        shop()
            .take(
                Action.COMPLETE,
                Action.COMPLETE,
                Action.FIRE,
                Action.FAIL,
                Action.RETRY,
                Action.COMPLETE,
                Action.COMPLETE,
                Action.PUBLISH);

    ScenarioFile file = shop.assertSavedPasses("Pens arrive first", "");

    assertEquals("pens-arrive-first.test.yaml", file.name());
    assertEquals(
        """
        name: Pens arrive first
        process: shop
        time: 2026-03-02T00:00:00Z
        variables: {items: ["ink", "pen"]}
        steps:
          - complete: review
          - complete: "review:listener"
          - fire: daily
          - fail: delivery/drive
            index: 2
            message: "The job failed in a test"
            retries: 0
          - retry: delivery/drive
          - complete: delivery/drive
            index: 2
          - complete: delivery/drive
          - publish: "Goods: received"
            correlationKey: ink
        expect:
          state: active
          path: [ordered, review, deliver, deliver, daily]
          waitsAt: [deliver]
          visited: [delivery/packed, delivery/drive, delivery/received]
          variables: {items: ["ink", "pen"]}
        """,
        file.content().substring(file.content().indexOf("name:")));
    shop.files =
        List.of(
            changed(
                SHOP,
                "id=\"daily\" attachedToRef=\"deliver\" cancelActivity=\"false\"",
                "id=\"daily\" attachedToRef=\"deliver\""),
            DELIVERY,
            FORM);
    assertTrue(shop.report(file).endsWith("0 passed, 1 failed"));
  }

  @Test
  void shouldSaveEveryKindOfStep() throws IOException {
    Session shop =
        shop()
            .take(
                Action.COMPLETE,
                Action.COMPLETE,
                Action.BROADCAST,
                Action.FIRE,
                Action.COMPLETE,
                Action.PUBLISH,
                Action.FAIL);
    shop.assertSavedPasses("With an incident", "");
    shop.take(Action.SET);
    shop.steps.add(with(shop.steps.removeLast(), json("{\"item\":\"nib\"}")));
    shop.take(Action.RETRY, Action.THROW, Action.ACTIVATE);
    assertEquals("review", shop.run().waiting().getFirst().formId());

    shop.take(Action.COMPLETE, Action.CHOOSE, Action.FINISH).assertSavedPasses("All steps", "");

    assertEquals(State.COMPLETED, shop.run().state());
    assertEquals(
        EnumSet.allOf(Action.class), Set.copyOf(shop.steps.stream().map(Step::action).toList()));
  }

  @Test
  void shouldStopBeforeTheFirstStepThatDoesNotFit() {
    Session shop =
        shop()
            .take(Action.COMPLETE, Action.COMPLETE, Action.BROADCAST, Action.FIRE, Action.COMPLETE);

    shop.files = List.of(changed(SHOP, "\"daily\"", "\"weekly\""), DELIVERY, FORM);
    Result renamed = shop.run("Not saved");
    shop.files =
        List.of(
            changed(
                SHOP,
                "id=\"recalled\" attachedToRef=\"deliver\"",
                "id=\"recalled\" attachedToRef=\"help\""),
            DELIVERY,
            FORM);
    Result moved = shop.run();

    assertEquals(
        new DraftRuns.Misfit(3, "Expected a timer for 'daily', but there is none"),
        renamed.misfit());
    assertNull(renamed.scenario());
    assertTrue(renamed.reached().contains(new Reached("delivery", "drive", 2, 2, 0)));
    assertEquals(2, moved.misfit().index());
  }

  @Test
  void shouldTakeWhatTheFilesLackFromTheCluster() {
    var shop = new Session("shop", "{'items':['ink']}", SHOP);
    assertTrue(
        shop.run()
            .waiting()
            .getFirst()
            .detail()
            .startsWith("Expected to find a form with id 'review'"));

    production.deploy(DELIVERY, FORM);
    Result result = shop.take(Action.COMPLETE, Action.COMPLETE).run("Deployed");

    assertEquals("drive", result.waiting().getFirst().elementId());
    assertEquals(
        List.of(
            "The run took these from the cluster, so add their files: form 'review', process 'delivery'"),
        result.scenario().notes());
  }

  @Test
  void shouldLeaveOutOtherFilesThatCannotBeDeployedButRefuseSuchADraft() {
    Resource broken = Production.file("broken.bpmn", "<definitions");
    Resource copy = new Resource("copy.bpmn", script("2").content());

    Result result = new Session("p", "{}", script("1"), broken, copy).run();

    assertEquals(json("{\"result\":1}"), result.variables());
    assertEquals(
        List.of("broken.bpmn", "copy.bpmn"),
        result.warnings().stream().map(text -> text.split(" ", 2)[0]).toList());
    assertTrue(new Session("p", "{}", broken, copy).refusal().contains("broken.bpmn"));
    assertTrue(
        new Session("q", "{}", copy).refusal().startsWith("Expected a model of the process 'q'"));
  }

  @Test
  void shouldUseNoStagedVersionOfWhatADraftRefersTo() {
    // given
    Resource called =
        changed(
            script("1"),
            "true\">",
            "true\"><extensionElements><zeebe:versionTag value='stable'/></extensionElements>");
    production.deploy(called, DECISION);
    List<Resource> staged =
        List.of(changed(called, "=1", "=5"), changed(DECISION, "u * 2", "u * 3"), FORM);
    production.process(new DeployResources(staged, Tenants.DEFAULT, true));
    Resource draft =
        model(
            "draft",
            """
        <startEvent id="s"/><sequenceFlow id="f1" sourceRef="s" targetRef="call"/>
        <callActivity id="call"><extensionElements><zeebe:calledElement processId="p" bindingType="versionTag" versionTag="stable"/></extensionElements></callActivity>
        <sequenceFlow id="f2" sourceRef="call" targetRef="decide"/>
        <businessRuleTask id="decide"><extensionElements><zeebe:calledDecision decisionId="doubled" resultVariable="twice"/></extensionElements></businessRuleTask>
        <sequenceFlow id="f3" sourceRef="decide" targetRef="review"/>
        <userTask id="review"><extensionElements><zeebe:userTask/><zeebe:formDefinition formId="review"/></extensionElements></userTask>
        """);

    // when
    Result result = new Session("draft", "{'u':4}", draft).run();

    // then
    String variables = result.variables().toString();
    assertTrue(variables.contains("\"result\":1") && variables.contains("\"twice\":8"), variables);
    assertEquals(Kind.INCIDENT, result.waiting().getFirst().kind());
  }

  @Test
  void shouldNotExpectValuesThatDependOnOtherFiles() throws IOException {
    for (String expression : List.of("uuid()", "camunda.processInstance.key")) {
      var session = new Session("p", "{'kept':1}", script(expression));
      ScenarioFile file = session.run("Random").scenario();

      session.files =
          List.of(
              script(expression),
              model(
                  "other",
                  "<startEvent id='s'><timerEventDefinition><timeCycle>R/P1D</timeCycle></timerEventDefinition></startEvent>"));

      assertEquals(
          List.of("These variables are not checked, because they differ between runs: result"),
          file.notes());
      assertEquals("1 passed, 0 failed", session.report(file));
    }
  }

  @Test
  void shouldSaveOnlyTheClusterVariablesThatTheRunNeeds() throws IOException {
    for (String name : List.of("other", "rate"))
      production.process(new CreateClusterVariable(name, "3".getBytes(UTF_8), ""));

    ScenarioFile file =
        new Session("p", "{}", script("camunda.vars.env.rate")).assertSavedPasses("Rate", "");

    assertTrue(file.content().contains("clusterVariables: {rate: 3}\n"), file.content());
  }

  @Test
  void shouldWarnOfClusterVariablesThatTheCallerMayNotRead() {
    var reading = new Session("p", "{}", script("camunda.vars.env.rate"));
    var other = new Session("p", "{}", script("1"));
    assertEquals(List.of(), reading.run().warnings());

    reading.scope = TenantScope.OFF.granting(Grants.NONE);
    other.scope = reading.scope;

    assertEquals(
        List.of("Cluster variables that you may not read are null in this run"),
        reading.run().warnings());
    assertEquals(List.of(), other.run().warnings());
  }

  @Test
  void shouldKeepGlobalClusterVariablesApartFromThoseOfTheTenant() throws IOException {
    production.process(new CreateClusterVariable("rate", "3".getBytes(UTF_8), ""));
    production.process(new CreateClusterVariable("rate", "5".getBytes(UTF_8), Tenants.DEFAULT));
    String rates = "[camunda.vars.cluster.rate, camunda.vars.tenant.rate, camunda.vars.env.rate]";
    var decision = new DraftFiles(List.of(changed(DECISION, "u * 2", rates)), Tenants.DEFAULT);

    JsonObject variables = new Session("p", "{}", script(rates)).run().variables();
    var evaluation =
        runs.evaluate(TenantScope.OFF, decision, "doubled", JsonObject.empty(), TIME_MS);

    assertEquals("[3,5,5]", new String(variables.value(0), UTF_8));
    assertEquals(
        "[3,5,5]", new String(evaluation.toCompletableFuture().join().result().output(), UTF_8));
    ScenarioFile file =
        new Session("p", "{}", script("camunda.vars.env.rate")).assertSavedPasses("Rate", "");
    assertTrue(file.content().contains("\ntenantVariables: {rate: 5}\n"), file.content());
    assertFalse(file.content().contains("clusterVariables"), file.content());
    String both = new Session("p", "{}", script(rates)).assertSavedPasses("Rates", "").content();
    assertTrue(both.contains("clusterVariables: {rate: 3}\ntenantVariables: {rate: 5}\n"), both);
  }

  @Test
  void shouldListOnlyTheFirstJobsOfALargeMultiInstanceActivity() {
    Resource shop = changed(SHOP, "=items", "=for i in 1..500 return i");

    Result result =
        new Session("shop", "{}", shop, DELIVERY, FORM)
            .take(Action.COMPLETE, Action.COMPLETE)
            .run();

    assertEquals(List.of(12, 502), List.of(result.waiting().size(), result.waitingCount()));
    assertEquals(Kind.TIMER, result.waiting().getLast().kind());
  }

  @Test
  void shouldEndEndlessLoopsAndCostlyExpressions() {
    Resource loop =
        changed(
            script("1"),
            "</scriptTask>",
            "</scriptTask><sequenceFlow id='g' sourceRef='t' targetRef='job'/>"
                + "<intermediateCatchEvent id='job'><timerEventDefinition><timeDuration>PT0S</timeDuration></timerEventDefinition></intermediateCatchEvent><sequenceFlow id='h' sourceRef='job' targetRef='t'/>");
    assertTrue(
        new Session("p", "{}", loop).refusal().endsWith("The process may have an endless loop"));

    production.heapBytes = 68L << 20;
    production.usedHeapBytes = 60L << 20;

    assertTrue(
        new Session("p", "{}", script("count(for i in 1..60000 return string(i))"))
            .refusal()
            .contains("more memory"));
    assertEquals(State.COMPLETED, new Session("p", "{}", script("1")).run().state());
  }

  @Test
  void shouldEndARunAfterFifteenSeconds() {
    // given: the time passes just before a run reads the clock for the last time
    var session = new Session("p", "{}", script("1"));
    var reads = new AtomicInteger();
    production.nanoTime = reads::incrementAndGet;
    session.run();
    int last = reads.getAndSet(0);
    var passed = new AtomicLong(Duration.ofSeconds(15).toNanos());
    production.nanoTime = () -> reads.incrementAndGet() < last ? 0 : passed.get();
    assertEquals(State.COMPLETED, session.run().state());

    // when
    reads.set(0);
    passed.incrementAndGet();
    String refusal = session.refusal();

    // then: the next run has its own 15 seconds
    assertTrue(refusal.contains("it reached the limit of 15 seconds"), refusal);
    assertEquals(State.COMPLETED, session.run().state());
  }

  @Test
  void shouldEvaluateADecision() {
    var files = new DraftFiles(List.of(DECISION), Tenants.DEFAULT);

    var result =
        runs.evaluate(TenantScope.OFF, files, "doubled", json("{\"u\":21}"), TIME_MS)
            .toCompletableFuture()
            .join()
            .result();

    assertFalse(result.isFailure());
    assertEquals("42", new String(result.output(), UTF_8));
  }
}
