package io.skep.adapter.sbe;

import static io.skep.domain.engine.EngineFixture.withLease;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.adapter.sbe.codec.SbeLogCodec;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.operation.batch.BatchCommand.CreateBatch;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.engine.process.job.JobChanges;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobCommand.StreamJobs;
import io.skep.domain.engine.process.job.JobCommand.ThrowError;
import io.skep.domain.engine.process.job.JobResult;
import io.skep.domain.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Leases, priorities and business ids in the log and between members.
class LeasedMessagesTest {
  private static final JsonObject NONE = JsonObject.empty();
  private static final ActivateJobs POLL =
      new ActivateJobs("work", "w", 1, 2, List.of(), List.of(), 3_000);

  @Test
  void shouldKeepWhatTheOlderMessagesHaveNoRoomFor() {
    var codec = new SbeLogCodec();
    for (Command command :
        List.of(
            withLease(POLL),
            POLL.renewing(),
            new StreamJobs(1, "work", "w", 2, List.of(), List.of(), 3, List.of(4L), null, true),
            new CompleteJob(1, NONE, null, "t", ""),
            new CompleteJob(1, NONE, null, "", "id"),
            new CompleteJob(1, NONE, new JobResult(List.of(), true, false), "t", "id"),
            new FailJob(1, 2, 3, "no", NONE, "t"),
            new ThrowError(1, "code", "no", NONE, "t"),
            new CreateBatch(1, 2, BatchWork.updating(JobChanges.NONE.withPriority(0)), List.of())))
      assertEquals(command, codec.decode(codec.encode(command)));
  }
}
