package io.skep.domain.engine.process.instance;

import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.EngineFixture.createCommand;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Answer.InstanceCreated;
import io.skep.domain.engine.Each;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.expression.FakeExpression;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tags, business ids, and instances that run up to an element only.
class CreateWithDetailsTest {
  private final EngineFixture partition = new EngineFixture();

  @BeforeEach
  void deploy() {
    partition.deploy(
        ModelBuilder.process("order").start("start").task("work").task("rest").end("end"));
  }

  private Answer create(String process, InstanceDetails details) {
    return partition
        .process(createCommand(process, "{\"items\":[1,2]}").with(List.of(), details))
        .answer();
  }

  private static InstanceDetails details(List<String> tags, String businessId) {
    return new InstanceDetails(tags, businessId, List.of());
  }

  private static InstanceDetails upTo(String... elementIds) {
    return new InstanceDetails(List.of(), "", List.of(elementIds));
  }

  @Test
  void shouldGiveTagsBackAndToWorkers() {
    // when
    Answer answer = create("order", details(List.of("vip", "eu:de"), "o-1"));

    // then
    var created = assertInstanceOf(InstanceCreated.class, answer);
    assertEquals(List.of("vip", "eu:de"), created.tags());
    assertEquals("o-1", created.businessId());
    assertEquals(List.of("vip", "eu:de"), partition.activate("work").tags());
  }

  @Test
  void shouldKeepWhatItWasGivenOverARestart() {
    // given
    create("order", details(List.of("vip"), "o-1"));

    // when
    partition.restart();

    // then
    assertEquals(List.of("vip"), partition.activate("work").tags());
  }

  @Test
  void shouldPassTagsAndBusinessIdOnToCalledProcesses() {
    // given
    partition.deploy(ModelBuilder.process("outer").start("start").call("call", "order").end("end"));

    // when
    create("outer", new InstanceDetails(List.of("vip"), "o-1", List.of("call")));

    // then
    assertEquals(List.of("vip"), partition.activate("work").tags());
    assertEquals(details(List.of("vip"), "o-1"), partition.element("order").details());
  }

  @Test
  void shouldGiveCalledProcessesTheBusinessIdThatTheModelSays() {
    // given
    partition.deploy(
        ModelBuilder.process("outer")
            .start("start")
            .callAbout("call", "order", FakeExpression.variable("about")));
    create("outer", details(List.of("vip"), "o-1"));

    // when
    long outer = partition.element("outer").key();
    partition.setVariables(outer, "{\"about\":\"" + "x".repeat(257) + "\"}");
    partition.resolve(partition.incident().key());
    String tooLong = partition.incident().message();
    partition.setVariables(outer, "{\"about\":\"o-2\"}");
    partition.resolve(partition.incident().key());

    // then
    assertTrue(tooLong.contains("at most 256 characters"), tooLong);
    assertEquals(details(List.of("vip"), "o-2"), partition.element("order").details());
  }

  @Test
  void shouldTerminateTheInstanceOnceAnElementHasCompleted() {
    // given
    create("order", upTo("work"));

    // when
    partition.trace();
    partition.complete(partition.activate("work"), "{}");

    // then
    assertEquals(
        List.of(
            "SERVICE_TASK work ELEMENT_COMPLETING",
            "SERVICE_TASK work ELEMENT_COMPLETED",
            "PROCESS order ELEMENT_TERMINATING",
            "PROCESS order ELEMENT_TERMINATED"),
        partition.elementTrace());
    partition.assertNothingLeft();
  }

  @Test
  void shouldTerminateTheInstanceOnceAllOfSeveralActivitiesHaveEnded() {
    // given
    partition.deploy(
        ModelBuilder.process("many").start("start").each(Each.of("items")).task("each").end("end"));
    var created = assertInstanceOf(InstanceCreated.class, create("many", upTo("each")));

    // then
    partition.complete(partition.activate("each"), "{}");
    assertTrue(partition.isRunning(created.processInstanceKey()));
    partition.complete(partition.activate("each"), "{}");
    assertFalse(partition.isRunning(created.processInstanceKey()));
  }

  @Test
  void shouldRefuseWhatIsNoTagOrTooLongOrNotThere() {
    // then
    for (String tag : List.of("", "1a", "a b", "ä", "a".repeat(101)))
      assertRejected(Reason.INVALID_ARGUMENT, create("order", details(List.of("ok", tag), "")));
    assertRejected(
        Reason.INVALID_ARGUMENT, create("order", details(Collections.nCopies(11, "a"), "")));
    assertRejected(Reason.INVALID_ARGUMENT, create("order", details(List.of(), "x".repeat(257))));
    assertRejected(Reason.INVALID_ARGUMENT, create("order", upTo("nowhere")));
    assertEquals(0, partition.state().elements().size());
  }
}
