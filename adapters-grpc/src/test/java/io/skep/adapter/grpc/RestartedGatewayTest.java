package io.skep.adapter.grpc;

import static io.skep.adapter.grpc.Samples.job;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.camunda.zeebe.client.ZeebeClient;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What a worker of the client that most users have notices of a gateway that is restarted.
@Tag("slow")
class RestartedGatewayTest {
  private static final Duration KEEP_ALIVE = Duration.ofSeconds(30);
  private static final Duration GRACE = Duration.ofSeconds(5);

  @Test
  void shouldGetPushedJobsAgain() throws InterruptedException {
    // given
    var before = new FakeGateway();
    var server = ServerFixture.server(0, KEEP_ALIVE, GRACE, before);
    server.start();
    int port = server.port();
    var handled = new LinkedBlockingQueue<Long>();
    try (var client =
            ZeebeClient.newClientBuilder()
                .grpcAddress(URI.create("http://127.0.0.1:" + port))
                .usePlaintext()
                .build();
        var worker =
            client
                .newWorker()
                .jobType("work")
                .handler((_, job) -> handled.add(job.getKey()))
                .streamEnabled(true)
                .open()) {
      var stream = before.streams.poll(60, SECONDS);
      assertNotNull(stream, "the worker opens no stream");
      assertTrue(stream.receiver().onJob(job(1, "{}")));
      assertEquals(1, handled.poll(60, SECONDS));

      // when
      server.stop();
      var after = new FakeGateway();
      server = ServerFixture.server(port, KEEP_ALIVE, GRACE, after);
      server.start();

      // then
      var next = after.streams.poll(60, SECONDS);
      assertNotNull(next, "the worker does not open its stream again");
      assertTrue(next.receiver().onJob(job(2, "{}")));
      assertEquals(2, handled.poll(60, SECONDS));
      assertTrue(worker.isOpen());
    } finally {
      server.stop();
    }
  }
}
