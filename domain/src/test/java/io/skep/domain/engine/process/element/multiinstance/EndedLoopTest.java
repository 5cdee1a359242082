package io.skep.domain.engine.process.element.multiinstance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Each;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.expression.FakeExpression;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A boundary event and the completion condition end a multi-instance within one command.
class EndedLoopTest {

  /// Each iteration counts up; the event occurs at one count, and the loop is done at another.
  private static ModelBuilder loop(int items, int eventAt, int doneAt) {
    return ModelBuilder.process("order")
        .start("start")
        .each(
            Each.times(items)
                .until(FakeExpression.of("done", visible -> visible.number("n") >= doneAt)))
        .subProcess("loop")
        .start("begin")
        .waitFor("go", Events.signal("go"))
        .script("count", FakeExpression.of("n + 1", visible -> visible.number("n") + 1), "n")
        .endSubProcess()
        .interruptedBy("late", Events.condition("n", visible -> visible.number("n") >= eventAt))
        .task("afterEvent")
        .at("loop")
        .task("afterLoop");
  }

  /// Returns the cases in which the instance does not leave the loop by exactly one path.
  private static List<String> stuck(int logicVersion) {
    var stuck = new ArrayList<String>();
    for (int items = 2; items <= 4; items++)
      for (int eventAt = 1; eventAt <= items; eventAt++)
        for (int doneAt = 1; doneAt <= items; doneAt++) {
          var partition = new EngineFixture();
          partition.follow(logicVersion);
          partition.deploy(loop(items, eventAt, doneAt));
          String name = "%d items, event at %d, done at %d".formatted(items, eventAt, doneAt);
          partition.create("order", "{\"n\":0}");
          try {
            partition.broadcast("go", "{}");
          } catch (AssertionError brokenInvariant) {
            stuck.add(name + ": " + brokenInvariant.getMessage());
            continue;
          }
          int ways =
              partition.elements("afterEvent").size() + partition.elements("afterLoop").size();
          if (ways != 1) stuck.add(name);
        }
    return stuck;
  }

  @Test
  void shouldLeaveTheLoopByExactlyOnePath() {
    assertEquals(List.of(), stuck(Engine.LOGIC_VERSION));
  }

  @Test
  void shouldLoseTheEventInLogsOfLogic4() {
    assertTrue(stuck(4).stream().anyMatch(name -> name.contains("tokens on their way")));
  }
}
