package io.skep.gateway.jobs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Answer.JobsActivated;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.JobCommand.YieldJobs;
import io.skep.domain.engine.process.job.secret.SecretCommand.Withheld;
import io.skep.domain.engine.process.job.secret.SecretCommand.WithholdJobs;
import io.skep.domain.engine.process.job.secret.SecretSlot;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.gateway.secret.JobSecrets;
import io.skep.gateway.secret.JobSecretsFixture;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.GatewaySettings;
import io.skep.port.in.JobActivation;
import io.skep.port.in.JobStreaming;
import io.skep.port.out.FakeBrokers;
import io.skep.port.out.FakeMembership;
import io.skep.port.out.NoMetrics;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import io.skep.port.out.SimulatedTime;
import io.skep.port.out.secret.FakeSecretStore;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class JobSecretsTest {
  private static final int MAX_BYTES = 2_000;

  private final SimulatedTime time = new SimulatedTime();
  private final FakeBrokers brokers = new FakeBrokers();
  private final FakeMembership membership = FakeMembership.withLeaders(1, 1);
  private final FakeSecretStore store = new FakeSecretStore().put("A", "ü\"\n").put("B", "");
  private final List<PartitionRequest> commands = new ArrayList<>();
  private final List<ActivatedJob> delivered = new ArrayList<>();
  private boolean hangs;

  private final CommandGateway gateway =
      (command, _, _, listener) -> {
        commands.add(command);
        listener.onReply(new Reply.Answered(new Answer.Done(0)));
      };

  private final JobSecrets secrets =
      JobSecretsFixture.of(
          store,
          new Scheduler() {
            @Override
            public Cancellable schedule(long delayMs, Runnable task) {
              return time.schedule(delayMs, task);
            }

            @Override
            public void runBlocking(String name, Runnable task) {
              if (!hangs) task.run();
            }
          },
          gateway);

  /// Its variable `v` has a slot for each of these, and then a reference that is only data.
  private static ActivatedJob job(int counter, String... names) {
    var text = new StringBuilder("{\"v\":\"");
    var slots = new ArrayList<SecretSlot>();
    for (String name : names) {
      String reference = "camunda.secrets." + name;
      slots.add(new SecretSlot(name, text.length(), reference.length()));
      text.append(reference).append('/');
    }
    var variables = JsonObject.parse((text + "camunda.secrets.A\"}").getBytes(UTF_8));
    return SampleJobs.job(Routing.key(1, counter)).withSecrets(variables, slots);
  }

  private void poll() {
    var command =
        new ActivateJobs("work", "w", 1_000, 10, List.of(), List.of("<default>"), MAX_BYTES);
    new JobActivationUseCase(
            brokers,
            membership,
            time,
            time,
            GatewaySettings.defaults(),
            gateway,
            NoMetrics.create(),
            secrets)
        .activate(
            command,
            60_000,
            new JobActivation.Receiver() {
              @Override
              public boolean onJobs(List<ActivatedJob> jobs) {
                return delivered.addAll(jobs);
              }

              @Override
              public void onDone() {}

              @Override
              public void onFailure(Reply reply) {
                throw new AssertionError(reply);
              }
            });
  }

  private void answer(ActivatedJob... jobs) {
    brokers.last().answer(new JobsActivated(List.of(jobs), false));
  }

  private Withheld withheld() {
    return assertInstanceOf(WithholdJobs.class, commands.getLast()).jobs().getFirst();
  }

  private List<Long> counters() {
    return delivered.stream().map(job -> job.key() - Routing.key(1, 0)).toList();
  }

  @Test
  void shouldFillSlotsAndNothingElse() {
    // when
    poll();
    answer(job(1, "A", "B", "A"));

    // then
    ActivatedJob job = delivered.getFirst();
    assertEquals("ü\"\n//ü\"\n/camunda.secrets.A", Json.unquote(job.variables().value(0)));
    assertEquals(List.of("ü\"\n", "", "ü\"\n"), job.secretValues());
    assertEquals(List.of(), commands);
  }

  @Test
  void shouldFillJobsOfStreams() {
    // given
    new JobStreamingUseCase(brokers, membership, time, time, gateway, NoMetrics.create(), secrets)
        .open(
            new JobStreaming.Terms(
                "work", "w", 1_000, List.of(), List.of("<default>"), MAX_BYTES, null, false),
            new JobStreaming.Receiver() {
              @Override
              public boolean isReady() {
                return true;
              }

              @Override
              public boolean onJob(ActivatedJob job) {
                return delivered.add(job);
              }
            });

    // when
    answer(job(1, "missing"), job(2, "B"));

    // then
    assertEquals(List.of(2L), counters());
    assertEquals("{\"v\":\"/camunda.secrets.A\"}", delivered.getFirst().variables().toString());
    assertEquals(Routing.key(1, 1), withheld().jobKey());
  }

  @Test
  void shouldWithholdJobWhoseSecretIsMissingAndAskForThoseBehindIt() {
    // given
    poll();

    // when
    answer(job(1, "A", "missing"));
    answer(job(2));

    // then
    assertEquals(List.of(2L), counters());
    assertFalse(withheld().isPassing());
    assertTrue(withheld().problem().contains("'missing'"));
  }

  @Test
  void shouldHaveJobTriedAgainIfStoreFails() {
    // given
    store.setBroken(true);
    poll();

    // when
    answer(job(1, "A"), job(2));

    // then
    assertEquals(List.of(2L), counters());
    assertTrue(withheld().isPassing());
  }

  @Test
  void shouldNotWaitLongForStoreThatHangs() {
    // given
    hangs = true;
    poll();
    answer(job(1, "A"), job(2));
    assertEquals(List.of(), counters());

    // when
    time.pass(5_000);

    // then
    assertEquals(List.of(2L), counters());
    assertTrue(withheld().isPassing());
  }

  @Test
  void shouldKeepAnswerWithinItsSize() {
    // given
    store.put("half", "x".repeat(MAX_BYTES / 2)).put("whole", "x".repeat(MAX_BYTES));
    poll();

    // when
    answer(job(1, "half"), job(2, "half"), job(3, "whole"));

    // then
    assertEquals(List.of(1L), counters());
    assertEquals(YieldJobs.of(List.of(job(2))), commands.getFirst());
    assertEquals(Routing.key(1, 3), withheld().jobKey());
    assertFalse(withheld().isPassing());
  }
}
