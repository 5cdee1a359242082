package io.skep.domain.engine;

import static io.skep.domain.engine.EngineFixture.assertRejected;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.process.camunda7.Camunda7Rules;
import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.expression.ProcessReader.Document;
import io.skep.domain.expression.ProcessReader.Objection;
import io.skep.domain.expression.ProcessReader.Readable;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Commands in a log of logic version 1 do what they did when it was written.
class FormerLogicTest {
  private final EngineFixture partition = new EngineFixture();

  @BeforeEach
  void followTheFirst() {
    partition.follow(1);
  }

  @Test
  void shouldUseTheFormerIncidentMessage() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .waitFor("paid", Events.message("payment", "key"))
            .end("end"));

    // when
    partition.create("order", "{\"key\":true}");

    // then
    assertEquals(
        "Expected the correlation key 'key' to be a string or a whole number, but: Expected result of the expression 'key' to be 'STRING', but was 'BOOLEAN'.",
        partition.incident().message());
  }

  @Test
  void shouldRunRemainingFollowUpsWithTheNewestLogic() {
    // given
    partition.deploy(
        ModelBuilder.process("race")
            .start("start")
            .firstOf("first")
            .waitFor("paid", Events.signal("paid"))
            .heardBy(JobKind.START_LISTENER, "audit")
            .task("after")
            .at("first")
            .waitFor("late", Events.signal("late")));
    partition.create("race");
    partition.limitFollowUps(0);
    partition.broadcast("paid", "{}");
    partition.limitFollowUps(Engine.MAX_FOLLOW_UPS);

    // when
    partition.follow(Engine.LOGIC_VERSION);
    int turns = partition.settle();

    // then
    assertEquals(1, turns);
    assertEquals(1, partition.activate("audit", 1).size());
  }

  @Test
  void shouldAcceptModelsWithNewerObjectionsAndRefuseNewerFeatures() {
    // given
    var models = List.of(ModelBuilder.process("order").start("start").build());

    // then
    Answer later = partition.deploy(partition.file("a.bpmn", new Readable(models, List.of(), 2)));
    assertRejected(Reason.INVALID_ARGUMENT, later);
    var objected =
        partition.file(
            "a.bpmn", new Readable(models, List.of(new Objection(2, "nobody publishes it")), 1));
    assertInstanceOf(Answer.ResourcesDeployed.class, partition.deploy(objected));

    // when
    partition.follow(Engine.LOGIC_VERSION);

    // then
    Answer refused = partition.deploy(objected);
    assertRejected(Reason.INVALID_ARGUMENT, refused);
    assertTrue(refused.toString().contains("'a.bpmn': nobody publishes it"), refused::toString);
  }

  @Test
  void shouldValidateFilesAsLogic2Did() {
    // given
    var models = List.of(ModelBuilder.process("order").start("start").build());
    var foreign = new Readable(models, List.of(new Objection(3, "for another engine")), 1);
    var objected = partition.file("a.bpmn", foreign);
    var later = partition.file("b.bpmn", new Readable(models, List.of(), 3));
    var form = partition.file("c.form", new Document(ResourceKind.FORM, "ask", "", 3));

    // when
    partition.follow(2);

    // then
    assertInstanceOf(Answer.ResourcesDeployed.class, partition.deploy(objected));
    assertRejected(Reason.INVALID_ARGUMENT, partition.deploy(later));
    assertRejected(Reason.INVALID_ARGUMENT, partition.deploy(form));

    // when
    partition.follow(3);

    // then
    assertRejected(Reason.INVALID_ARGUMENT, partition.deploy(objected));
    assertInstanceOf(Answer.ResourcesDeployed.class, partition.deploy(later, form));
  }

  @Test
  void shouldRefuseTextFiles() {
    var prompt = partition.file("prompt.txt", new Document(ResourceKind.FILE, "prompt.txt", ""));

    partition.follow(6);
    assertRejected(Reason.INVALID_ARGUMENT, partition.deploy(prompt));

    partition.follow(7);
    assertInstanceOf(Answer.ResourcesDeployed.class, partition.deploy(prompt));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          15 | {"local:score":7}
          16 | {"seen":true,"retry":true}
          """)
  void shouldIgnoreCamunda7RulesBeforeLogic16(int logicVersion, String variables) {
    // given
    partition.follow(logicVersion);
    ProcessModel plain =
        ModelBuilder.process("order")
            .start("start")
            .task("check")
            .task("pay")
            .heardBy(JobKind.START_LISTENER, "audit")
            .interruptedBy("refused", Events.error("refused"))
            .task("after")
            .build();
    var rules = new Camunda7Rules(Map.of());
    var model =
        new ProcessModel(
            "order", "", plain.elements(), plain.flows(), List.of(), Map.of(), rules, null);
    assertInstanceOf(
        Answer.ResourcesDeployed.class, partition.deploy(partition.file("order.bpmn", model)));
    long instance = partition.create("order");

    // when
    partition.complete(partition.activate("check"), "{\"local:score\":7}");
    partition.complete(partition.activate("audit"), "{\"seen\":true}");
    partition.restart();
    partition.throwError(partition.activate("pay"), "refused", "{\"retry\":true}");

    // then
    assertEquals(1, partition.elements("after").size());
    assertEquals(variables, partition.variables(instance));
  }
}
