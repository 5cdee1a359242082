package io.skep.domain.engine.process.element.event;

import static io.skep.domain.engine.EngineFixture.assertRejected;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobKind;
import java.util.List;
import org.junit.jupiter.api.Test;

class TerminateEndEventTest {
  private final EngineFixture partition = new EngineFixture();

  @Test
  void shouldEndTheOthersAndCompleteTheProcess() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .parallel("fork")
            .task("slow")
            .at("fork")
            .task("fast")
            .terminate("kill"));
    long request = partition.createAwaiting("order", "{}");
    ActivatedJob slow = partition.activate("slow");
    partition.trace();

    // when
    partition.complete(partition.activate("fast"), "{\"won\":1}");

    // then
    assertEquals(
        List.of(
            "END_EVENT kill ELEMENT_COMPLETED",
            "SERVICE_TASK slow ELEMENT_TERMINATING",
            "SERVICE_TASK slow ELEMENT_TERMINATED",
            "PROCESS order ELEMENT_COMPLETING",
            "PROCESS order ELEMENT_COMPLETED"),
        partition.elementTrace().subList(6, 11));
    assertEquals("{\"won\":1}", partition.resultOf(request));
    assertRejected(Reason.NOT_FOUND, partition.complete(slow, "{}"));
    partition.assertNothingLeft();
  }

  @Test
  void shouldEndOnlyItsSubProcess() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .parallel("outer-fork")
            .task("beside")
            .at("outer-fork")
            .subProcess("sub")
            .start("inner-start")
            .parallel("fork")
            .task("slow")
            .at("fork")
            .task("fast")
            .terminate("kill")
            .endSubProcess()
            .task("after"));
    partition.create("order");

    // when
    partition.work("fast");

    // then
    assertEquals(0, partition.elements("slow").size());
    partition.work("after", "beside");
    partition.assertNothingLeft();
  }

  @Test
  void shouldEndWhatWaitsAtAJoinAndWhatIsOnItsWay() {
    // given: a token at the join, another that gets there too late, and each turn does a little
    // only
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .parallel("fork")
            .pass("a")
            .parallel("join")
            .at("fork")
            .task("b")
            .to("join")
            .at("fork")
            .task("c")
            .pass("d")
            .task("e")
            .at("fork")
            .task("last")
            .terminate("kill")
            .at("join")
            .task("never"));
    partition.create("order");
    ActivatedJob c = partition.activate("c");
    ActivatedJob last = partition.activate("last");

    // when
    partition.limitFollowUps(1);
    partition.complete(last, "{}");
    partition.complete(c, "{}");
    partition.settle();

    // then
    partition.assertNothingLeft();
  }

  @Test
  void shouldLetThoseListenWhoWaitForTheEndOfTheSubProcess() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .subProcess("sub")
            .start("inner-start")
            .parallel("fork")
            .task("slow")
            .at("fork")
            .task("fast")
            .terminate("kill")
            .endSubProcess()
            .heardBy(JobKind.END_LISTENER, "listen")
            .task("after"));
    partition.create("order");
    partition.trace();

    // when
    partition.work("fast");

    // then
    assertEquals(1, partition.elements("sub").size());
    partition.work("listen", "after");
    partition.assertNothingLeft();
  }
}
