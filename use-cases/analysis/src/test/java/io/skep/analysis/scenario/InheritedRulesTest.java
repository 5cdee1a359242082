package io.skep.analysis.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.analysis.sandbox.Sandbox;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Feature;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.process.decision.DecisionCommand.EvaluateDecision;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.expression.DecisionModel;
import io.skep.domain.expression.DecisionOutcome;
import io.skep.domain.expression.EvaluationContext;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.json.JsonObject;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class InheritedRulesTest {
  private static final byte[] DEPLOYED = {1};
  private static final byte[] EDITED = {2};

  /// Its decision shows whether it runs by the standard.
  private record Probe(String id, String name, String namespace, ModelRules rules)
      implements DecisionModel {
    @Override
    public List<Decision> decisions() {
      return List.of(new Decision("probe", "Probe", ""));
    }

    @Override
    public DecisionOutcome evaluate(String decisionId, EvaluationContext context) {
      String isStandard = String.valueOf(context.has(Feature.STANDARD_DECISIONS));
      return new DecisionOutcome.Decided(isStandard.getBytes(UTF_8), List.of());
    }
  }

  @Test
  void shouldDecideByInheritedRulesOnlyInAnUnchangedFile() {
    assertEquals("false", isStandard(DEPLOYED, null));
    assertEquals("true", isStandard(EDITED, null));
  }

  @Test
  void shouldDecideByTheRulesThatAFileSelects() {
    assertEquals("true", isStandard(DEPLOYED, ModelRules.RELEASE_0_6));
    assertEquals("false", isStandard(EDITED, ModelRules.RELEASE_0_5));
  }

  private static String isStandard(byte[] content, ModelRules selected) {
    ProcessReader reader =
        InheritedRules.applying(
            List.of(InheritedRules.of("probes", DEPLOYED, ModelRules.RELEASE_0_5)),
            (_, _) -> new ProcessReader.Decisions(new Probe("probes", "Probes", "", selected)));
    var nothing = new Scenario.Environment(Map.of(), Map.of(), Map.of(), JsonObject.empty(), false);
    var mocks = new Mocks(reader, List.of(new Resource("probes.dmn", content)), nothing);
    var sandbox = new Sandbox(mocks, 0, 0);
    sandbox.deploy(mocks.files());
    Answer answer =
        sandbox.process(new EvaluateDecision("probe", -1, JsonObject.empty(), Tenants.DEFAULT));
    return new String(((Answer.DecisionEvaluated) answer).result().output(), UTF_8);
  }
}
