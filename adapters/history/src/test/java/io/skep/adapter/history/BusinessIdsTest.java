package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.FakeDecisions;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.process.businessid.BusinessIdCommand;
import io.skep.domain.engine.process.deployment.Binding;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.instance.InstanceCommand.AssignBusinessId;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.json.JsonObject;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Operator;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Which items have the business id of their instance.
class BusinessIdsTest {
  @TempDir private Path directory;
  private HistoryFixture fixture;
  private EngineFixture engine;

  @BeforeEach
  void open() {
    fixture = new HistoryFixture(directory);
    engine = fixture.engine;
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  private List<Object> ids(Entity entity) {
    return fixture.all(entity).stream()
        .map(item -> item.getOrDefault("businessId", "none"))
        .toList();
  }

  @Test
  void shouldGiveAnAssignedIdOnlyToWhatIsMadeLater() {
    // given
    engine.deploy(engine.file("rules.dmn", FakeDecisions.decisions("rules", "pick")));
    var anybody = new Assignment(null, null, null, null, null, null, null);
    ModelBuilder model = ModelBuilder.process("order").start("start");
    for (String round : List.of("1", "2"))
      model =
          model
              .parallel("fork" + round)
              .userTask("ask" + round, anybody)
              .at("fork" + round)
              .decision("decide" + round, "pick", Binding.LATEST, "picked")
              .at("fork" + round)
              .waitFor("paid" + round, Events.message("payment" + round, "id"))
              .at("fork" + round)
              .task("work" + round);
    engine.deploy(model);
    long instance = engine.create("order", "{\"id\":\"a\"}");

    // when
    engine.process(new AssignBusinessId(instance, "A1"));
    engine.work("work1");
    engine.publish("payment1", "a", "{}");
    engine.publish("payment2", "a", "{}");

    // then
    assertEquals(List.of("A1"), ids(Entity.PROCESS_INSTANCE));
    for (Entity entity :
        List.of(
            Entity.JOB,
            Entity.USER_TASK,
            Entity.TASK,
            Entity.DECISION_INSTANCE,
            Entity.MESSAGE_SUBSCRIPTION,
            Entity.CORRELATED_MESSAGE_SUBSCRIPTION)) {
      assertEquals(List.of("none", "A1"), ids(entity), entity.name());
      Condition filter = Condition.compare(entity.field("businessId"), Operator.LIKE, "A*");
      assertEquals(1, fixture.all(entity, filter).size(), entity.name());
    }
  }

  @Test
  void shouldShowTheIdOfAMessageThatHasStartedAnInstance() {
    // given
    engine.deploy(ModelBuilder.process("claim").startOnMessage("start", "filed").task("work"));
    engine.process(new BusinessIdCommand.ConfigureUniqueness(true));

    // when
    engine.process(
        new PublishMessage("filed", "", 0, "", JsonObject.empty(), EngineFixture.TENANT, "A1"));

    // then
    for (Entity entity :
        List.of(
            Entity.MESSAGE,
            Entity.PROCESS_INSTANCE,
            Entity.JOB,
            Entity.CORRELATED_MESSAGE_SUBSCRIPTION))
      assertEquals(List.of("A1"), ids(entity), entity.name());
    assertEquals("CORRELATED", fixture.all(Entity.MESSAGE).getFirst().get("state"));
  }
}
