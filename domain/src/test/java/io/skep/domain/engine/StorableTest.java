package io.skep.domain.engine;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.assertRejected;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.kernel.outbox.OutboxEvent.MessageSent;
import io.skep.domain.engine.process.decision.DecisionCommand.EvaluateDecision;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.element.ElementEvent.FollowUpsLeft;
import io.skep.domain.engine.process.signal.SignalCommand.BroadcastSignal;
import io.skep.domain.expression.DecisionModel;
import io.skep.domain.expression.DecisionOutcome;
import io.skep.domain.expression.EvaluatedDecision;
import io.skep.domain.expression.EvaluationContext;
import io.skep.domain.expression.ProcessReader.Decisions;
import io.skep.domain.json.JsonObject;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A value that cannot be stored or sent fails its command, and leaves the partition intact.
class StorableTest {
  /// What a faulty reader returns.
  private record Model(String name, String decisionName, String evaluatedName)
      implements DecisionModel {
    @Override
    public String id() {
      return "discounts";
    }

    @Override
    public String namespace() {
      return "";
    }

    @Override
    public List<Decision> decisions() {
      return List.of(new Decision("discount", decisionName, ""));
    }

    @Override
    public DecisionOutcome evaluate(String decisionId, EvaluationContext context) {
      byte[] five = "5".getBytes(UTF_8);
      var type = EvaluatedDecision.Type.LITERAL_EXPRESSION;
      var evaluated =
          new EvaluatedDecision(decisionId, evaluatedName, type, five, List.of(), List.of());
      return new DecisionOutcome.Decided(five, List.of(evaluated));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "1, Discounts, , DeployedDecision.name",
    "2, Discounts, , DeployedDecision.name",
    "2, , Discount, DeployedResource.name"
  })
  void shouldRejectADeploymentWithAMissingValue(
      int partitions, String name, String decisionName, String missing) {
    // given
    var partition = new EngineFixture(1, partitions);
    Resource file = partition.file("a.dmn", new Decisions(new Model(name, decisionName, "")));

    // when
    Answer answer = partition.deploy(file);

    // then
    assertRejected(Reason.PROCESSING_ERROR, answer);
    assertTrue(((Rejection) answer).message().contains(missing), answer::toString);
    partition.restart();
    assertEquals(0, partition.state().resources().size());
    assertEquals(0, partition.state().mailboxes().get(2).lastSent());
  }

  @Test
  void shouldRejectAnEvaluationWhoseAnswerHasAMissingValue() {
    // given
    var partition = new EngineFixture();
    partition.deploy(partition.file("a.dmn", new Decisions(new Model("", "", null))));

    // when
    var step = partition.process(new EvaluateDecision("discount", 0, JsonObject.empty(), TENANT));

    // then
    assertRejected(Reason.PROCESSING_ERROR, step.answer());
    assertEquals(List.of(), step.events());
  }

  @Test
  void shouldFindAMissingValueInACommandThatIsSentOrPostponed() {
    // given
    var nameless = new BroadcastSignal(null, JsonObject.empty(), TENANT);
    var withoutFile = new DeployResources(Arrays.asList((Resource) null), TENANT);

    for (Command command : List.of(nameless, withoutFile)) {
      for (Event event :
          List.of(new MessageSent(-1, 2, 1, command), new FollowUpsLeft(-1, List.of(command)))) {
        // when
        var failure = assertThrows(IllegalArgumentException.class, () -> Storable.check(event));

        // then
        assertTrue(failure.getMessage().contains(command.getClass().getSimpleName() + "."));
      }
    }
  }

  @Test
  void shouldKeepTheOutcomeOfAnEarlierLogEntry() {
    // given
    var resources = new FakeResources();
    Resource file = resources.file("a.dmn", new Decisions(new Model("", null, "")));
    var engine = new Engine(1, 1, resources, false);

    // when
    Outcome outcome = engine.process(new DeployResources(List.of(file), TENANT), 17, 1, 1, 1);

    // then
    assertNull(outcome.fault());
    assertInstanceOf(Answer.ResourcesDeployed.class, outcome.answer());
  }
}
