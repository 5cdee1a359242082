package io.skep.adapter.sbe;

import static io.skep.domain.engine.EngineFixture.withLease;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.skep.adapter.sbe.codec.CommandCodec;
import io.skep.adapter.sbe.codec.SbeLogCodec;
import io.skep.domain.engine.Answer.JobsActivated;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.operation.batch.BatchCommand.CreateBatch;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobChanges;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobCommand.StreamJobs;
import io.skep.domain.engine.process.job.JobCommand.ThrowError;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.job.JobResult;
import io.skep.domain.json.JsonObject;
import io.skep.port.out.Reply;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

  @ParameterizedTest
  @ValueSource(ints = {6, 7})
  void shouldSendJobExtrasOnlyToGatewaysThatCanReadThem(int version) throws IOException {
    // given
    var plain =
        new ActivatedJob(
            1,
            "work",
            2,
            "p",
            3,
            4,
            "e",
            5,
            NONE,
            "w",
            6,
            7,
            NONE,
            "t",
            JobKind.BPMN_ELEMENT,
            List.of("tag"),
            null);
    ActivatedJob urgent = plain.with(NONE, ActivatedJob.Extras.of(8, "", "id"));
    byte[] request = CommandCodec.encode(POLL);
    request[6] = (byte) version;

    try (var api = new CommandApiFixture();
        var peer = RawPeer.introduced(api.server.port())) {
      api.partitions.behave(
          submission -> submission.answer(new JobsActivated(List.of(urgent), false)));

      // when
      peer.write(RawPeer.frame(writer -> writer.request(1, 1, 10_000, request)));

      // then
      assertEquals(
          new Reply.Answered(new JobsActivated(List.of(version == 6 ? plain : urgent), false)),
          assertInstanceOf(Frame.Replied.class, peer.read()).reply());
    }
  }
}
