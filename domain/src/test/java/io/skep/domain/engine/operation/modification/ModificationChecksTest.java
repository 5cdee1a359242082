package io.skep.domain.engine.operation.modification;

import static io.skep.domain.engine.EngineFixture.assertRejected;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Each;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Repairs;
import io.skep.domain.engine.process.element.event.definition.CompensationDefinition;
import io.skep.domain.engine.process.job.JobKind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A modification is refused with the true reason, or leaves an instance that works.
class ModificationChecksTest {
  private final EngineFixture partition = new EngineFixture();
  private final Repairs repairs = new Repairs(partition);

  private static void assertRefused(Reason reason, String because, Answer answer) {
    assertRejected(reason, answer);
    assertTrue(((Rejection) answer).message().contains(because), answer::toString);
  }

  private long createLoop() {
    var model = ModelBuilder.process("order").start("start").each(Each.times(2).inSequence());
    model.subProcess("each").start("each-start").task("pick").task("wrap");
    partition.deploy(model.endSubProcess());
    return partition.create("order");
  }

  @Test
  void shouldRefuseAnActivityWithoutAnItem() {
    // given
    long instance = createLoop();
    long whole = partition.elements("each").getFirst().key();
    long running = partition.elements("each").getLast().key();

    // then
    String because = "activation of multi-instance element 'each'";
    assertRefused(Reason.INVALID_ARGUMENT, because, repairs.activate(instance, "wrap", whole));
    assertRefused(
        Reason.INVALID_ARGUMENT, because, repairs.activate(instance, "wrap", -1, running));
    assertEquals(List.of("pick"), repairs.jobs());
  }

  @Test
  void shouldAcceptAnActivityWithoutAnItemInTheThirdLogic() {
    // given
    partition.follow(3);
    long instance = createLoop();

    // when
    repairs.activate(instance, "wrap", partition.elements("each").getFirst().key());

    // then
    assertEquals(List.of("pick", "wrap"), repairs.jobs());
  }

  @Test
  void shouldRefuseAScopeThatTheSameRequestTerminates() {
    // given
    var model = ModelBuilder.process("order").start("start").subProcess("outer").start("in");
    model.subProcess("inner").start("further").task("first").task("second");
    partition.deploy(model.endSubProcess().endSubProcess());
    long instance = partition.create("order");
    long outer = partition.element("outer").key();
    long inner = partition.element("inner").key();

    // then
    for (long terminated : new long[] {inner, outer, instance})
      assertRefused(
          Reason.INVALID_ARGUMENT,
          "terminated by the same request: instance '%d'".formatted(terminated),
          repairs.activate(instance, "second", inner, terminated));
    assertRejected(Reason.INVALID_ARGUMENT, repairs.activate(instance, "second", -1, instance));
    repairs.activate(instance, "second", -1, outer);
    assertEquals(List.of("second"), repairs.jobs());
  }

  private long createInterrupted() {
    var model = ModelBuilder.process("order").start("start").subProcess("check");
    model.handler("withdraw", Events.signal("withdrawn"), true).task("tidy").endHandler();
    partition.deploy(Repairs.slowTask(model.start("in"), "review").task("sign").endSubProcess());
    long instance = partition.create("order");
    partition.broadcast("withdrawn", "{}");
    return instance;
  }

  @Test
  void shouldRefuseAnActivationInAScopeThatIsCleared() {
    // given
    long instance = createInterrupted();
    long check = partition.element("check").key();

    // then
    assertRefused(Reason.INVALID_STATE, "is interrupted", repairs.activate(instance, "sign", -1));
    assertRefused(
        Reason.INVALID_STATE, "is interrupted", repairs.activate(instance, "sign", check));
    assertRefused(Reason.INVALID_ARGUMENT, "terminated already", repairs.move("review", "sign"));
    partition.work("tell");
    repairs.activate(instance, "sign", -1);
    assertEquals(List.of("tidy", "sign"), repairs.jobs());
  }

  @Test
  void shouldReplaceAScopeThatIsCleared() {
    // given
    long instance = createInterrupted();

    // when
    repairs.activate(instance, "sign", -1, partition.element("check").key());
    partition.work("tell");

    // then
    assertEquals(List.of("sign"), repairs.jobs());
  }

  @Test
  void shouldNotMoveATokenTwice() {
    // given
    var model = Repairs.slowTask(ModelBuilder.process("order").start("start"), "review");
    partition.deploy(model.task("ship"));
    partition.create("order");
    repairs.move("review", "ship");

    // when
    Answer again = repairs.move("review", "ship");

    // then
    assertRefused(Reason.INVALID_ARGUMENT, "terminated already", again);
    assertEquals(List.of("tell", "ship"), repairs.jobs());
  }

  @Test
  void shouldSayWhichListenerTheProcessWaitsFor() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .processHeardBy(JobKind.START_LISTENER, "begins")
            .processHeardBy(JobKind.END_LISTENER, "ends")
            .processHeardBy(JobKind.CANCEL_LISTENER, "cancels")
            .start("start")
            .task("ship"));
    long instance = partition.create("order");

    // then
    assertRefused(Reason.INVALID_STATE, "start listener", repairs.activate(instance, "ship", -1));
    partition.work("begins", "ship");
    assertRefused(Reason.INVALID_STATE, "end listener", repairs.activate(instance, "ship", -1));
    assertInstanceOf(Answer.Done.class, repairs.terminate(instance));
    assertRefused(Reason.INVALID_STATE, "being terminated", repairs.activate(instance, "ship", -1));
    partition.work("cancels");
    partition.assertNothingLeft();
  }

  @Test
  void shouldNameTheIncidentOfTheProcess() {
    // given
    var model = ModelBuilder.process("order").handler("stop", Events.message("stop", "id"), true);
    partition.deploy(model.endHandler().start("start").task("ship"));
    long instance = partition.create("order");

    // when
    Answer answer = repairs.activate(instance, "ship", -1);

    // then
    String incident = "resolve its incident '%d'".formatted(partition.incident().key());
    assertRefused(Reason.INVALID_STATE, incident, answer);
  }

  /// The handler `cancel` is a sub-process with two tasks, and runs.
  private long createUndoing() {
    var model = ModelBuilder.process("trip").subProcess("cancel").start("cancel-start");
    model.task("phone").task("write").endSubProcess().alone().start("start").task("book");
    model.accompaniedBy("booked", new CompensationDefinition(1));
    partition.deploy(model.at("book").undo("undo").task("refund"));
    long instance = partition.create("trip");
    partition.work("book");
    return instance;
  }

  @ParameterizedTest
  @EnumSource
  void shouldKeepATokenInItsCompensationHandler(Ancestry ancestry) {
    // given
    createUndoing();

    // when
    repairs.move("phone", "write", ancestry);

    // then
    assertEquals(List.of("write"), repairs.jobs());
    partition.work("write");
    assertEquals(List.of("refund"), repairs.jobs());
  }

  @ParameterizedTest
  @EnumSource
  void shouldBeginACompensationHandlerAgain(Ancestry ancestry) {
    // given
    createUndoing();
    partition.work("phone");

    // when
    repairs.move("cancel", "cancel", ancestry);
    partition.work("phone", "write");

    // then
    assertEquals(List.of("refund"), repairs.jobs());
  }

  @ParameterizedTest
  @ValueSource(strings = {"phone", "cancel"})
  void shouldActivateInTheCompensationWhoseElementIsTerminated(String terminated) {
    // given
    long instance = createUndoing();

    // when
    repairs.activate(instance, "write", -1, partition.element(terminated).key());
    partition.work("write");

    // then
    assertEquals(List.of("refund"), repairs.jobs());
  }

  @Test
  void shouldContinueWithoutAHandlerThatEndsLate() {
    // given
    var model = Repairs.slowTask(ModelBuilder.process("trip"), "phone").alone().start("start");
    model.task("book").accompaniedBy("booked", new CompensationDefinition(1));
    model.at("book").task("pay").undoneBy("paid", "pay-back");
    partition.deploy(model.undo("undo").task("refund"));
    partition.create("trip");
    partition.work("book", "pay");

    // when
    repairs.terminate("phone");
    partition.work("pay-back", "tell");

    // then
    assertEquals(List.of("refund"), repairs.jobs());
  }
}
