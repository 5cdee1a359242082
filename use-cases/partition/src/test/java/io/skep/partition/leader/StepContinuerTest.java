package io.skep.partition.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.process.element.ElementCommand.ContinueFollowUps;
import io.skep.domain.engine.process.queue.Hold;
import io.skep.domain.engine.process.queue.ProcessName;
import io.skep.domain.engine.process.queue.QueueCommand;
import io.skep.port.out.Reply;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StepContinuerTest {
  private final EngineFixture partition = new EngineFixture();
  private final List<Reply.Listener> proposed = new ArrayList<>();
  private final StepContinuer continuer =
      new StepContinuer(ContinueFollowUps::new, (_, listener) -> proposed.add(listener));

  @BeforeEach
  void postponeSteps() {
    partition.deploy(ModelBuilder.process("order").start("start").task("work"));
    partition.limitFollowUps(1);
    partition.create("order");
    continuer.continueIn(partition.engine());
  }

  @Test
  void shouldHaveOneCommandInFlight() {
    // when
    continuer.continueIn(partition.engine());

    // then
    assertEquals(1, proposed.size());

    // when
    proposed.getFirst().onReply(new Reply.Answered(new Answer.Done(-1)));
    continuer.continueIn(partition.engine());

    // then
    assertEquals(2, proposed.size());
  }

  @Test
  void shouldProposeNothingForHeldSteps() {
    // given
    var hold = new Hold(new ProcessName("", "order"), 0, 0);
    partition.process(new QueueCommand.HoldProcesses(List.of(hold)));
    partition.settle();
    proposed.getFirst().onReply(new Reply.Answered(new Answer.Done(-1)));

    // when
    continuer.continueIn(partition.engine());

    // then
    assertFalse(partition.state().elements().queued().isEmpty());
    assertEquals(1, proposed.size());
  }

  @Test
  void shouldNotWaitForTheCommandOfAnEarlierLeadership() {
    continuer.prepare(partition.engine());
    continuer.continueIn(partition.engine());

    assertEquals(2, proposed.size());
  }
}
