package io.skep.domain.engine.process.element.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Each;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.operation.modification.ModificationCommand.Activation;
import io.skep.domain.engine.operation.modification.ModificationCommand.Mapping;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationCommand.ModifyProcessInstance;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.engine.process.instance.SuspensionCommand.ResumeProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.expression.FakeExpression;
import java.util.List;
import org.junit.jupiter.api.Test;

class BeforeAllListenersTest {
  private final EngineFixture partition = new EngineFixture();

  @Test
  void shouldRunOnceBeforeTheCollectionIsEvaluated() {
    // given
    partition.deploy(model("fetch", "check"));
    long instance = partition.create("order");

    // when
    ActivatedJob fetch = partition.activate("fetch");
    partition.complete(fetch, "{\"items\":[1]}");
    partition.complete(partition.activate("check"), "{\"items\":[7,8]}");

    // then
    assertEquals(JobKind.BEFORE_ALL_LISTENER, fetch.kind());
    assertEquals(0, partition.activate("fetch", 9).size());
    assertEquals(2, partition.activate("each", 9).size());
    assertEquals("{}", partition.variables(instance));
  }

  @Test
  void shouldNotRunAgainIfTheCollectionCannotBeEvaluated() {
    // given
    partition.deploy(model("fetch"));
    partition.create("order");
    partition.complete(partition.activate("fetch"), "{\"items\":\"none\"}");
    long whole = partition.incident().elementInstanceKey();
    assertEquals(IncidentType.EXTRACT_VALUE_ERROR, partition.incident().type());

    // when
    partition.setLocalVariables(whole, "{\"items\":[1,2,3]}");
    partition.resolve(partition.incident().key());

    // then
    assertEquals(0, partition.activate("fetch", 9).size());
    assertEquals(3, partition.activate("each", 9).size());
  }

  @Test
  void shouldAskAllAgainIfOneHasNoType() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .each(Each.of("items"))
            .task("each")
            .heardBy(JobKind.BEFORE_ALL_LISTENER, "first")
            .heardBy(JobKind.BEFORE_ALL_LISTENER, FakeExpression.variable("who")));
    long instance = partition.create("order", "{\"items\":[1]}");
    partition.work("first");

    // when
    partition.setVariables(instance, "{\"who\":\"second\"}");
    partition.resolve(partition.incident().key());

    // then
    partition.work("first", "second", "each");
    partition.assertNothingLeft();
  }

  @Test
  void shouldRunWhenAModificationActivatesTheActivity() {
    // given
    partition.deploy(model("fetch"));
    long instance = partition.create("order");
    long whole = partition.element("each").key();

    // when
    var again = new Activation("each", -1, List.of());
    partition.process(new ModifyProcessInstance(instance, List.of(again), List.of(whole)));

    // then
    partition.complete(partition.activate("fetch"), "{\"items\":[1]}");
    partition.work("each");
    partition.assertNothingLeft();
  }

  @Test
  void shouldContinueAfterAMigrationToAVersionWithFewerListeners() {
    // given
    partition.deploy(model("fetch", "check"));
    long instance = partition.create("order");
    partition.complete(partition.activate("fetch"), "{\"items\":[1,2]}");
    long target = partition.deploy(model("fetch")).key();

    // when
    Answer answer =
        partition
            .process(
                new MigrateProcessInstance(instance, target, List.of(new Mapping("each", "each"))))
            .answer();
    partition.work("check");

    // then
    assertInstanceOf(Answer.Done.class, answer);
    assertEquals(2, partition.activate("each", 9).size());
  }

  @Test
  void shouldWaitWhileTheInstanceIsSuspended() {
    // given
    partition.deploy(model("fetch"));
    long instance = partition.create("order", "{\"items\":[1]}");

    // when
    partition.process(new SuspendProcessInstance(instance));
    int suspended = partition.activate("fetch", 1).size();
    partition.process(new ResumeProcessInstance(instance));
    partition.restart();

    // then
    assertEquals(0, suspended);
    partition.work("fetch", "each");
    partition.assertNothingLeft();
  }

  private static ModelBuilder model(String... listeners) {
    ModelBuilder model =
        ModelBuilder.process("order").start("start").each(Each.of("items")).task("each");
    for (String type : listeners) model.heardBy(JobKind.BEFORE_ALL_LISTENER, type);
    return model;
  }
}
