package io.skep.adapter.grpc;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.camunda.zeebe.gateway.protocol.GatewayGrpc;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.ActivateJobsRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.ActivateJobsResponse;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CompleteJobRequest;
import io.grpc.Context;
import io.grpc.Deadline;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The deadline that comes with a call.
class ClientPatienceTest {
  @AutoClose private final ServerFixture fixture = new ServerFixture();

  @ParameterizedTest
  @CsvSource({"10000, 9500", "60000, 59500", "1000, 900"})
  void shouldKeepTimeForTheAnswer(long deadlineMs, long patienceMs) throws Exception {
    // given
    var stoppedClock =
        new Deadline.Ticker() {
          @Override
          public long nanoTime() {
            return 0;
          }
        };
    var deadline = Deadline.after(deadlineMs, MILLISECONDS, stoppedClock);

    try (var context = Context.current().withDeadline(deadline, ServerFixture.LOOPS)) {
      // when, then
      assertEquals(patienceMs, context.call(ClientPatience::leftMs));
    }
  }

  @Test
  void shouldAnswerBeforeTheDeadline() throws Exception {
    // given
    var deadline = Deadline.after(60, SECONDS);

    // when
    fixture.stub.withDeadline(deadline).completeJob(CompleteJobRequest.getDefaultInstance());

    // then: the deadline is rounded on its way
    long least = deadline.timeRemaining(MILLISECONDS) - 510;
    long patienceMs = fixture.gateway.sent.take().patienceMs();
    assertTrue(patienceMs >= least && patienceMs <= 59_500, () -> "waits " + patienceMs + " ms");
  }

  @Test
  void shouldWaitAsLongAsConfiguredWithoutADeadline() throws Exception {
    // when
    fixture.stub.completeJob(CompleteJobRequest.getDefaultInstance());

    // then
    assertEquals(Long.MAX_VALUE, fixture.gateway.sent.take().patienceMs());
  }

  @Test
  void shouldKeepTheDeadlineOfRequestsForJobs() throws Exception {
    // when
    GatewayGrpc.newStub(fixture.channel)
        .withDeadlineAfter(60, SECONDS)
        .activateJobs(
            ActivateJobsRequest.getDefaultInstance(),
            new RecordingClient<ActivateJobsRequest, ActivateJobsResponse>());

    // then
    var activation = fixture.gateway.activations.poll(60, SECONDS);
    assertNotNull(activation, "the request did not arrive");
    assertTrue(activation.patienceMs() <= 59_500, () -> activation.patienceMs() + " ms");
  }
}
