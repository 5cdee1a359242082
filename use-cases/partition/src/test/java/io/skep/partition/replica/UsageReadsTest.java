package io.skep.partition.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.skep.domain.engine.admin.purge.PurgeCommand.PurgePartition;
import io.skep.domain.engine.admin.setting.SettingCommand.SetProcessPaused;
import io.skep.domain.engine.process.queue.ProcessName;
import io.skep.domain.protocol.PartitionQuery.ReadJobTypes;
import io.skep.domain.protocol.PartitionQuery.ReadProcessUsage;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.domain.protocol.QueryResult.JobTypesRead;
import io.skep.domain.protocol.QueryResult.ProcessUsageRead;
import io.skep.port.out.Reply;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The usage that a leader reports, also while a log entry keeps its engine busy.
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class UsageReadsTest {
  private static final ProcessName ORDER = new ProcessName("", "order");

  private final SimulatedPartition partition = SimulatedPartition.alone(new BrokerWorld(1, 1));

  private CompletableFuture<Reply> ask(PartitionRequest request) {
    var reply = new CompletableFuture<Reply>();
    partition.replica(0).submit(request, new byte[0], null, reply::complete);
    return reply;
  }

  @Test
  void shouldForgetTheUsageOfPurgedInstances() {
    // given
    partition.deploy(SimulatedPartition.oneTask());
    partition.run(SimulatedPartition.create("order"));

    // when
    partition.run(new PurgePartition(List.of()));

    // then
    Reply reply = ask(new ReadProcessUsage(1, List.of(), true)).resultNow();
    assertEquals(List.of(), ((ProcessUsageRead) ((Reply.Answered) reply).response()).figures());
  }

  @Test
  void shouldReportTheUsageAtOnceAndAnswerOtherReadsAfterward() {
    // given
    partition.deploy(SimulatedPartition.oneTask());
    partition.run(SimulatedPartition.create("order"));
    partition.run(new SetProcessPaused(ORDER, true));
    var begun = new CompletableFuture<Void>();
    var ended = new CompletableFuture<Void>();
    Runnable stall =
        () -> {
          begun.complete(null);
          ended.join();
        };
    Thread.startVirtualThread(() -> partition.replica(0).turns().inTurn(stall));
    begun.join();

    // when
    var settings = List.of(ask(new ReadJobTypes(1)), ask(new ReadJobTypes(1)));
    var usage = ask(new ReadProcessUsage(1, List.of(), true));

    // then
    var read = (ProcessUsageRead) ((Reply.Answered) usage.resultNow()).response();
    assertEquals(ORDER, read.figures().getFirst().process());
    assertEquals(1, read.figures().getFirst().elements());
    assertEquals(ORDER, read.pauses().getFirst().process());
    assertFalse(settings.getFirst().isDone());
    ended.complete(null);
    for (var each : settings)
      assertInstanceOf(JobTypesRead.class, ((Reply.Answered) each.join()).response());
  }
}
