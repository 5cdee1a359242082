package io.skep.adapter.sbe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.crypto.member.MemberSecrets;
import io.skep.domain.engine.Answer.Done;
import io.skep.domain.engine.process.incident.IncidentCommand.ResolveIncident;
import io.skep.port.out.Reply;
import io.skep.port.out.Reply.Answered;
import io.skep.port.out.Reply.Reason;
import io.skep.port.out.Reply.Refused;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ProofExchangeTest {
  private static final MemberSecrets NONE = MemberSecrets.NONE;
  private static final String FIRST = "the secret of last year";
  private static final String SECOND = "the secret of this year";
  private static final MemberSecrets OFFERED = MemberSecrets.of(List.of(FIRST), false);
  private static final MemberSecrets OLD = MemberSecrets.of(List.of(FIRST), true);
  private static final MemberSecrets BOTH = MemberSecrets.of(List.of(SECOND, FIRST), true);
  private static final MemberSecrets NEW = MemberSecrets.of(List.of(SECOND), true);

  private final AtomicInteger submitted = new AtomicInteger();

  @Test
  void shouldServeAtEachStepOfTurningTheSecretOnAndChangingIt() throws Exception {
    var steps = List.of(NONE, OFFERED, OLD, BOTH, NEW);
    for (int i = 1; i < steps.size(); i++) {
      assertEquals(new Answered(new Done(7)), ask(steps.get(i - 1), steps.get(i)));
      assertEquals(new Answered(new Done(7)), ask(steps.get(i), steps.get(i - 1)));
      assertEquals(new Answered(new Done(7)), ask(steps.get(i), steps.get(i)));
    }
  }

  @Test
  void shouldRunNoCommandUnlessBothEndsKnowTheSecret() throws Exception {
    for (MemberSecrets stranger : List.of(NONE, OFFERED, OLD)) {
      for (Reply reply : List.of(ask(stranger, NEW), ask(NEW, stranger))) {
        var refused = assertInstanceOf(Refused.class, reply);
        assertEquals(Reason.UNREACHABLE, refused.reason());
        assertTrue(refused.message().contains("skep.cluster.secret"), refused::message);
      }
    }
    assertEquals(0, submitted.get());
  }

  @Test
  void shouldNotRevealTheClusterNameToANonMember() throws Exception {
    Reply reply = ask(member("other"), NEW);
    assertFalse(
        assertInstanceOf(Refused.class, reply).message().contains("'test'"), reply::toString);
  }

  private static CommandApiSettings member(String cluster) {
    return CommandApiSettings.of(
        cluster, "member", CommandApiSettings.NO_BROKER, "127.0.0.1", 0, 1024);
  }

  private Reply ask(MemberSecrets ofClient, MemberSecrets ofServer) throws Exception {
    return ask(member("test").with(null, ofClient), ofServer);
  }

  private Reply ask(CommandApiSettings ofClient, MemberSecrets ofServer) throws Exception {
    var partitions =
        new FakePartitions()
            .behave(
                submission -> {
                  submitted.incrementAndGet();
                  submission.answer(new Done(7));
                });
    var server =
        new CommandApiServer(member("test").with(null, ofServer), partitions, TestLoops.ALL);
    server.start();
    var client = new CommandApiClient(ofClient, TestLoops.ALL, Optional.empty());
    try {
      var reply = new CompletableFuture<Reply>();
      var broker = CommandApiFixture.brokerAt(server.port());
      client.send(broker, 3, new ResolveIncident(5), 20_000, reply::complete);
      return reply.get(30, TimeUnit.SECONDS);
    } finally {
      client.stop();
      server.stop();
    }
  }
}
