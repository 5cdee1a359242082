package io.skep.gateway.workers;

import static io.skep.gateway.workers.JobTypeReadsUseCase.restraintIn;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.process.queue.Hold;
import io.skep.domain.engine.process.queue.Pause;
import io.skep.domain.engine.process.queue.ProcessName;
import io.skep.domain.protocol.QueryResult.ProcessUsageRead;
import io.skep.domain.view.WaitReason;
import io.skep.port.out.Reply;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RestraintReadsTest {
  private static final ProcessName LOOP = new ProcessName("", "loop");
  private static final ProcessName ORDER = new ProcessName("", "order");
  private static final List<Hold> HOLDS = List.of(new Hold(LOOP, 1_000, 5));
  private static final Reply TIMEOUT = new Reply.Refused(Reply.Reason.TIMEOUT, "late", -1);

  private static Reply read(List<Hold> holds, boolean isSafeMode, List<Pause> pauses) {
    return new Reply.Answered(new ProcessUsageRead(List.of(), false, holds, isSafeMode, pauses));
  }

  @Test
  void shouldNameThePauseBeforeSafeModeAndAHold() {
    assertEquals(
        Optional.of(WaitReason.PROCESS_PAUSED),
        restraintIn(read(HOLDS, true, List.of(new Pause(LOOP, 1))), LOOP));
    assertEquals(
        Optional.of(WaitReason.SAFE_MODE), restraintIn(read(HOLDS, true, List.of()), LOOP));
    assertEquals(
        Optional.of(WaitReason.PROCESS_HELD), restraintIn(read(HOLDS, false, List.of()), LOOP));
    assertEquals(Optional.empty(), restraintIn(read(HOLDS, false, List.of()), ORDER));
    assertEquals(Optional.empty(), restraintIn(TIMEOUT, LOOP));
  }
}
