package io.skep.domain.engine.operation.modification;

import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.EngineFixture.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.operation.modification.ModificationCommand.Activation;
import io.skep.domain.engine.operation.modification.ModificationCommand.ModifyProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationCommand.Move;
import io.skep.domain.engine.operation.modification.ModificationCommand.ScopeVariables;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ModificationTest {
  private final EngineFixture partition = new EngineFixture();

  @BeforeEach
  void deploy() {
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .task("first")
            .subProcess("sub")
            .start("sub-start")
            .task("inner")
            .endSubProcess()
            .interruptedBy("stop", Events.signal("stop"))
            .end("stopped")
            .at("sub")
            .end("end"));
  }

  @Test
  void shouldMoveATokenIntoAScopeThatWasNotThere() {
    // given
    long instance = partition.create("order");
    long first = partition.element("first").key();

    // when
    var variables =
        List.of(
            new ScopeVariables("", json("{\"g\":1}")),
            new ScopeVariables("sub", json("{\"s\":2}")),
            new ScopeVariables("inner", json("{\"i\":3}")));
    modify(instance, List.of(new Activation("inner", -1, variables)), List.of(first));

    // then
    assertEquals("{\"i\":3,\"s\":2,\"g\":1}", partition.activate("inner").variables().toString());
    partition.broadcast("stop", "{}");
    partition.assertNothingLeft();
  }

  @Test
  void shouldSetVariablesInScopesThatAreThere() {
    // given
    long instance = partition.create("order");
    partition.work("first");
    long inner = partition.element("inner").key();

    // when
    var variables = List.of(new ScopeVariables("sub", json("{\"s\":2}")));
    modify(instance, List.of(new Activation("inner", -1, variables)), List.of(inner));

    // then
    assertEquals("{\"s\":2}", partition.activate("inner").variables().toString());
  }

  @Test
  void shouldNotEndWhatACallActivityWaitsFor() {
    // given
    partition.deploy(
        ModelBuilder.process("caller")
            .start("start")
            .call("call", "order")
            .interruptedBy("stop", Events.signal("stop"))
            .end("stopped")
            .at("call")
            .end("end"));
    partition.create("caller");
    partition.work("first");
    long called = partition.element("order").key();
    long sub = partition.element("sub").key();

    // when, then
    for (var modification :
        List.of(
            new ModifyProcessInstance(called, List.of(), List.of(sub)),
            new ModifyProcessInstance(called, List.of(activation("first")), List.of(called)),
            new ModifyProcessInstance(
                called, List.of(new Activation("inner", sub, List.of())), List.of(sub))))
      assertRejected(Reason.INVALID_ARGUMENT, partition.process(modification).answer());

    // when
    modify(called, List.of(activation("first")), List.of(sub));
    partition.work("first", "inner");

    // then
    partition.assertNothingLeft();
  }

  @Test
  void shouldEndAnInstanceWhoseLastElementIsEnded() {
    // given
    long instance = partition.create("order");
    partition.work("first");

    // when
    modify(instance, List.of(), List.of(partition.element("inner").key()));

    // then
    partition.assertNothingLeft();
  }

  @Test
  void shouldAskForTheScopeIfThereAreSeveral() {
    // given
    long instance = partition.create("order");
    modify(instance, List.of(activation("sub"), activation("sub")), List.of());
    long second = partition.elements("sub").getLast().key();

    // when
    var undecided =
        partition
            .process(new ModifyProcessInstance(instance, List.of(activation("inner")), List.of()))
            .answer();
    modify(instance, List.of(new Activation("inner", second, List.of())), List.of());

    // then
    assertRejected(Reason.INVALID_ARGUMENT, undecided);
    assertEquals(3, partition.elements("inner").size());
  }

  @Test
  void shouldRefuseWhatCannotBeDone() {
    // given
    long instance = partition.create("order");
    long other = partition.create("order");

    // when, then
    for (var activation :
        List.of(
            activation("nowhere"),
            activation("order"),
            activation("start"),
            activation("stop"),
            new Activation("inner", other, List.of()),
            new Activation("first", -1, List.of(new ScopeVariables("sub", json("{}"))))))
      assertRejected(
          Reason.INVALID_ARGUMENT,
          partition
              .process(new ModifyProcessInstance(instance, List.of(activation), List.of()))
              .answer());
    assertRejected(
        Reason.NOT_FOUND,
        partition.process(new ModifyProcessInstance(1, List.of(), List.of())).answer());
  }

  @Test
  void shouldBeginAtTheElementsThatAreAskedFor() {
    // when
    var create = EngineFixture.createCommand("order", "{\"v\":1}");
    var answer = partition.process(create.with(List.of("first", "inner"), null)).answer();

    // then
    assertInstanceOf(Answer.InstanceCreated.class, answer);
    partition.work("inner", "first", "inner");
    partition.assertNothingLeft();
  }

  @Test
  void shouldNotBeginAProcessWithinItself() {
    // when
    var create = EngineFixture.createCommand("order", "{}");
    var answer = partition.process(create.with(List.of("order"), null)).answer();

    // then
    assertRejected(Reason.INVALID_ARGUMENT, answer);
    partition.assertNothingLeft();
  }

  @Test
  void shouldMoveEachInstanceOfAnElementToAnother() {
    // given
    long instance = partition.create("order");
    modify(instance, List.of(activation("first")), List.of());
    assertEquals(2, partition.elements("first").size());

    // when
    var move =
        new Move(
            "first",
            0,
            "inner",
            Ancestry.SOURCE_PARENT,
            0,
            List.of(new ScopeVariables("inner", json("{\"moved\":true}"))));
    assertEquals(new Answer.Done(instance), partition.process(moves(instance, move)).answer());

    // then
    assertEquals(0, partition.elements("first").size());
    assertEquals(2, partition.elements("inner").size());
    for (var inner : partition.elements("inner"))
      assertEquals("{\"moved\":true}", partition.variables(inner.key()));
  }

  @Test
  void shouldMoveWithinTheScopeThatBothElementsHave() {
    // given
    long instance = partition.create("order");
    modify(instance, List.of(activation("sub"), activation("sub")), List.of());
    var second = partition.elements("inner").getLast();

    // when
    var move = new Move("", second.key(), "inner", Ancestry.INFERRED, 0, List.of());
    assertEquals(new Answer.Done(instance), partition.process(moves(instance, move)).answer());

    // then
    assertEquals(second.scopeKey(), partition.elements("inner").getLast().scopeKey());
    assertEquals(2, partition.elements("inner").size());
  }

  @Test
  void shouldEndAllInstancesOfAnElement() {
    // given
    long instance = partition.create("order");
    modify(instance, List.of(activation("first"), activation("inner")), List.of());

    // when
    var command =
        new ModifyProcessInstance(instance, List.of(), List.of(), List.of("first"), List.of());
    assertInstanceOf(Answer.Done.class, partition.process(command).answer());

    // then
    assertEquals(0, partition.elements("first").size());
    assertEquals(1, partition.elements("inner").size());
  }

  @Test
  void shouldRefuseToMoveWhatIsNotThere() {
    // given
    long instance = partition.create("order");

    // when, then
    for (var move :
        List.of(
            new Move("inner", 0, "first", Ancestry.GIVEN, 0, List.of()),
            new Move("nowhere", 0, "first", Ancestry.INFERRED, 0, List.of()),
            new Move("first", 0, "nowhere", Ancestry.INFERRED, 0, List.of()),
            new Move("", instance + 9_999, "first", Ancestry.GIVEN, 0, List.of())))
      assertRejected(Reason.INVALID_ARGUMENT, partition.process(moves(instance, move)).answer());
    assertEquals(1, partition.elements("first").size());
  }

  private static ModifyProcessInstance moves(long instance, Move move) {
    return new ModifyProcessInstance(instance, List.of(), List.of(), List.of(), List.of(move));
  }

  private static Activation activation(String elementId) {
    return new Activation(elementId, -1, List.of());
  }

  private void modify(long instance, List<Activation> activations, List<Long> terminations) {
    assertInstanceOf(
        Answer.Done.class,
        partition.process(new ModifyProcessInstance(instance, activations, terminations)).answer());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldTakeAlongWhatWaitsAtAJoin(boolean isInclusive) {
    // given
    var model = ModelBuilder.process("both").start("start").parallel("fork").task("a");
    (isInclusive ? model.inclusive("join") : model.parallel("join")).task("after");
    partition.deploy(model.at("fork").task("b").to("join"));
    long instance = partition.create("both");
    partition.work("a");

    // when
    var activation = new Activation("join", -1, List.of());
    modify(instance, List.of(activation), List.of(partition.element("b").key()));

    // then
    var after = partition.activate("after", 5);
    assertEquals(1, after.size());
    after.forEach(job -> partition.complete(job, "{}"));
    partition.assertNothingLeft();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldJoinTokensThatAreMovedOntoAJoinWithThoseThatAreStillToCome(boolean isInclusive) {
    // given
    var model = ModelBuilder.process("all").start("start").parallel("fork").task("a");
    (isInclusive ? model.inclusive("join") : model.parallel("join")).task("after");
    partition.deploy(model.at("fork").task("b").to("join").at("fork").task("c").to("join"));
    long instance = partition.create("all");

    // when
    var activation = new Activation("join", -1, List.of());
    modify(
        instance,
        List.of(activation, activation),
        List.of(partition.element("b").key(), partition.element("c").key()));

    // then
    assertEquals(0, partition.elements("after").size());
    partition.work("a", "after");
    partition.assertNothingLeft();
  }
}
