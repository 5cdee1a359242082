package io.skep.analysis.replay;

import static io.skep.analysis.replay.OrderModels.element;
import static io.skep.analysis.replay.OrderModels.order;
import static io.skep.domain.engine.EngineFixture.json;
import static io.skep.domain.engine.ModelRules.RELEASE_0_4;
import static io.skep.domain.engine.ModelRules.RELEASE_0_5;
import static io.skep.domain.engine.ModelRules.RELEASE_0_6;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.DeploymentCommand.FileRules;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.json.JsonObject;
import io.skep.port.in.TenantScope;
import io.skep.port.in.draft.DraftRuns.Action;
import io.skep.port.in.query.InstanceExplanations.Evaluated;
import io.skep.port.in.query.InstanceExplanations.ExplainedElement;
import io.skep.port.in.query.InstanceExplanations.InputState;
import io.skep.port.in.query.InstanceReplays.Outcome;
import io.skep.port.in.query.InstanceScenarios.ScenarioFile;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Explanations, replays, drafts and saved tests of versions with the rules of an earlier release.
/// The gross price is 59.5 by the rules of 0.4, and 119 by later ones.
@Tag("slow")
@Tag("analysis")
class EarlierRulesTest extends DraftSessions {
  private static final String VARIABLES = "{'order':{'net':100},'discounted':50}";
  private static final Resource ORDER = order(pricing("output"));
  private static final Resource EDITED = changed(ORDER, "<startEvent", " <startEvent");
  private static final Resource SELECTING =
      order(
          "<extensionElements><zeebe:properties><zeebe:property name='skep.rules' value='0.4'/></zeebe:properties></extensionElements>",
          pricing("output"));
  private static final Resource CALLER =
      OrderModels.model(
          "caller",
          element("callActivity", "call", "<zeebe:calledElement processId='order'/>"),
          element(
              "businessRuleTask",
              "decide",
              "<zeebe:calledDecision decisionId='rate' resultVariable='rate'/>"));
  private static final Resource RATE = OrderModels.decision("2");

  /// Its rule lacks the input entry, which only earlier rules accept.
  private static final Resource MALFORMED_RATE =
      changed(
          RATE,
          "<literalExpression><text>2</text></literalExpression>",
          """
          <decisionTable><input><inputExpression><text>1</text></inputExpression></input><output name='rate'/>
            <rule><outputEntry><text>2</text></outputEntry></rule></decisionTable>""");

  private static String pricing(String direction) {
    return element(
        "serviceTask",
        "pay",
        """
        <zeebe:taskDefinition type='work'/><zeebe:ioMapping>
          <zeebe:# source='=discounted' target='order.net'/>
          <zeebe:# source='=order.net * 1.19' target='order.gross'/>
        </zeebe:ioMapping>"""
            .replace("#", direction));
  }

  @Test
  void shouldExplainMappingsByTheRulesOfTheVersion() {
    deploy(RELEASE_0_4, ORDER);
    long earlier = finish(start("order"));
    deploy(RELEASE_0_6, ORDER);
    long current = finish(start("order"));

    Evaluated gross = explain(earlier).expressions().getLast();

    assertEquals(List.of("59.5", "50"), List.of(gross.result(), gross.reads().getFirst().value()));
    assertEquals(List.of(), explain(earlier).notes());
    assertEquals("119", explain(current).expressions().getLast().result());
  }

  @Test
  void shouldNotCallInputsStaleThatTheRulesOfTheVersionGive() {
    deploy(RELEASE_0_4, order(pricing("input")));

    ExplainedElement pay = explain(start("order"));

    assertEquals(InputState.CURRENT, pay.inputs().getFirst().state());
  }

  @Test
  void shouldExplainAStepBeforeRelease05ByTheRulesThatItRanBy() {
    // given
    production.recordsCauses = false;
    deploy(RELEASE_0_4, order(pricing("input")));
    long key = start("order");
    production.showsVersionsOfRelease04 = true;

    // when
    ExplainedElement pay = explain(key);

    // then: a retry would have the rules of the version
    assertEquals("59.5", grossOf(pay));
    assertEquals("{\"net\":50,\"gross\":119}", pay.inputs().getFirst().currentValue());
  }

  @Test
  void shouldNotTakeMissingCausesOfALaterVersionForRelease04() {
    production.recordsCauses = false;
    deploy(RELEASE_0_5, order(pricing("input")));

    assertEquals("119", grossOf(explain(start("order"))));
  }

  @Test
  void shouldReplayAFileByTheRulesThatItsDeploymentWouldGet() {
    deploy(RELEASE_0_4, ORDER);
    long key = finish(start("order"));

    assertEquals(Outcome.SAME, replay("order", key, ORDER));
    assertEquals(Outcome.DIFFERENT_RESULT, replay("order", key, EDITED));
    assertEquals(Outcome.SAME, replay("order", key, SELECTING));

    deploy(RELEASE_0_6, ORDER);
    assertEquals(Outcome.SAME, replay("order", key, ORDER));
    assertEquals(Outcome.DIFFERENT_RESULT, replay("order", key, SELECTING));
  }

  @Test
  void shouldKeepTheRulesOfACalledVersionIfOnlyItsCallerChanges() {
    deploy(RELEASE_0_4, CALLER, ORDER, RATE);
    long key = finish(start("caller"));

    assertEquals(
        Outcome.SAME, replay("caller", key, changed(CALLER, "<startEvent", " <startEvent")));
  }

  @Test
  void shouldRunADraftAsItsDeploymentWould() {
    deploy(RELEASE_0_4, ORDER);
    assertRunsAsDeployed("59.5", ORDER);

    // The default version takes precedence over a staged one.
    var staged = new FileRules(ORDER.name(), RELEASE_0_6);
    production.process(new DeployResources(List.of(ORDER), Tenants.DEFAULT, true, List.of(staged)));
    assertRunsAsDeployed("59.5", ORDER);

    assertRunsAsDeployed("119", EDITED);
    assertRunsAsDeployed("59.5", SELECTING);
  }

  @Test
  void shouldInheritOnlyFromTheVersionsThatADeploymentSearches() {
    Resource other = changed(ORDER, "<endEvent", " <endEvent");
    deploy(RELEASE_0_4, other);
    deploy(RELEASE_0_4, ORDER);
    for (int i = 1; i < ModelRules.SEARCHED_VERSIONS; i++)
      production.deploy(changed(ORDER, "<startEvent", " ".repeat(i) + "<startEvent"));

    assertEquals("119", grossOfDraft("order", other));
    assertRunsAsDeployed("59.5", ORDER);
    assertRunsAsDeployed("119", other);
  }

  @Test
  void shouldRunWhatADraftCallsByTheRulesOfItsVersion() {
    deploy(RELEASE_0_4, ORDER, RATE);

    assertEquals("59.5", grossOfDraft("caller", CALLER));
  }

  @Test
  void shouldSaveATestThatKeepsTheRulesUntilItsFileChanges() throws IOException {
    // given
    deploy(RELEASE_0_4, CALLER, ORDER, RATE);
    long key = finish(start("caller"));

    // when
    ScenarioFile saved = production.save(key).join();

    // then
    assertTrue(saved.content().contains("59.5"), saved::content);
    assertTrue(saved.content().contains("- model: rates\n    rules: \"0.4\""), saved::content);
    assertEquals(
        "1 passed, 0 failed", new Session("caller", "{}", CALLER, ORDER, RATE).report(saved));
    String report = new Session("caller", "{}", CALLER, EDITED, RATE).report(saved);
    assertTrue(report.contains("0 passed, 1 failed") && report.contains("119"), report);
    assertTrue(report.contains("'order' does not inherit the rules of 0.4"), report);
  }

  @Test
  void shouldSaveARunWithTheRulesOfTheModelsThatItUsed() throws IOException {
    deploy(RELEASE_0_4, ORDER, RATE);

    String ofOrder = savedRun("order", ORDER, RATE);
    String ofCaller = savedRun("caller", CALLER, ORDER, RATE);

    assertTrue(ofOrder.contains("59.5") && !ofOrder.contains("model: rates"), ofOrder);
    assertTrue(ofCaller.contains("model: rates") && !ofCaller.contains("model: caller"), ofCaller);
    assertFalse(savedRun("order", EDITED).contains("inheritedRules"));
  }

  @Test
  void shouldAcceptAnUnchangedTableThatOnlyItsEarlierRulesAllow() throws IOException {
    deploy(RELEASE_0_5, CALLER, ORDER, MALFORMED_RATE);
    long key = finish(start("caller"));
    Resource edited = changed(MALFORMED_RATE, "<rule>", " <rule>");

    assertEquals(Outcome.SAME, replay("caller", key, MALFORMED_RATE));
    assertTrue(savedRun("caller", CALLER, ORDER, MALFORMED_RATE).contains("model: rates"));
    var refusal = assertThrows(RuntimeException.class, () -> replay("caller", key, edited));
    assertTrue(refusal.getMessage().contains("one input entry"), refusal::getMessage);
  }

  private String savedRun(String processId, Resource... files) throws IOException {
    Session session = new Session(processId, VARIABLES, files).take(Action.COMPLETE);
    return session.assertSavedPasses("Priced", "").content();
  }

  private void assertRunsAsDeployed(String gross, Resource file) {
    assertEquals(gross, grossOfDraft("order", file));
    production.deploy(file);
    assertEquals(gross, grossOf(explain(finish(start("order")))));
  }

  private String grossOfDraft(String processId, Resource file) {
    JsonObject variables =
        new Session(processId, VARIABLES, file).take(Action.COMPLETE).run().variables();
    return variables.toString().replaceFirst(".*\"gross\":([\\d.]+).*", "$1");
  }

  private static String grossOf(ExplainedElement pay) {
    return pay.expressions().stream()
        .filter(each -> each.text().contains("1.19"))
        .map(Evaluated::result)
        .findFirst()
        .orElseThrow();
  }

  private void deploy(ModelRules rules, Resource... files) {
    var requested = Stream.of(files).map(file -> new FileRules(file.name(), rules)).toList();
    assertInstanceOf(
        Answer.ResourcesDeployed.class,
        production.process(new DeployResources(List.of(files), Tenants.DEFAULT, false, requested)));
  }

  private long start(String processId) {
    Answer answer = production.engine.start(processId, json(VARIABLES.replace('\'', '"')));
    return ((Answer.InstanceCreated) answer).processInstanceKey();
  }

  private long finish(long key) {
    production.process(
        new CompleteJob(production.engine.jobs().getFirst().key(), JsonObject.empty()));
    return key;
  }

  private ExplainedElement explain(long key) {
    var explanation = production.explanations().explain(TenantScope.OFF, key, 0);
    return explanation.toCompletableFuture().join().elements().getFirst();
  }

  private Outcome replay(String processId, long key, Resource file) {
    return production.replay(processId, List.of(key), file).getFirst().difference().outcome();
  }
}
