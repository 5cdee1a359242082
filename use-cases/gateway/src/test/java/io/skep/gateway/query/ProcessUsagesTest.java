package io.skep.gateway.query;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.process.queue.Hold;
import io.skep.domain.engine.process.queue.Pause;
import io.skep.domain.engine.process.queue.ProcessName;
import io.skep.domain.protocol.ProcessFigures;
import io.skep.domain.protocol.QueryResult.ProcessUsageRead;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.ProcessUsages.Item;
import io.skep.port.in.query.ProcessUsages.Report;
import io.skep.port.out.Reply;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProcessUsagesTest {
  private static final ProcessName LOOP = new ProcessName("", "loop");
  private static final ProcessName ORDER = new ProcessName("", "order");
  private static final ProcessName IDLE = new ProcessName("", "idle");
  private static final List<Hold> HOLDS = List.of(new Hold(LOOP, 1_000, 5));
  private static final Reply TIMEOUT = new Reply.Refused(Reply.Reason.TIMEOUT, "late", -1);

  private static Reply read(
      List<Hold> holds, boolean isSafeMode, List<Pause> pauses, ProcessFigures... figures) {
    return new Reply.Answered(
        new ProcessUsageRead(List.of(figures), false, holds, isSafeMode, pauses));
  }

  @Test
  void shouldAddUpThePartitionsThatAnswerAndNameTheOthers() {
    // given
    var pause = new Pause(IDLE, 7);
    List<Reply> replies =
        List.of(
            read(List.of(), true, List.of(pause), new ProcessFigures(ORDER, 1, 2, 3, 40, 5)),
            TIMEOUT,
            read(
                HOLDS,
                false,
                List.of(),
                new ProcessFigures(ORDER, 10, 20, 30, 30, 50),
                new ProcessFigures(LOOP, 1, 1_000, 1, 0, 1)));

    // when
    Report report = ProcessUsagesUseCase.merge(replies, TenantScope.OFF);

    // then
    List<Item> items =
        List.of(
            new Item(new ProcessFigures(LOOP, 1, 1_000, 1, 0, 1), List.of(3), null),
            new Item(ProcessFigures.none(IDLE), List.of(), pause),
            new Item(new ProcessFigures(ORDER, 11, 22, 33, 40, 55), List.of(), null));
    assertEquals(new Report(items, List.of(2), List.of(1), false), report);
  }
}
