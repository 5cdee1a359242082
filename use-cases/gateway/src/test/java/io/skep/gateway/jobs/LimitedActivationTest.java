package io.skep.gateway.jobs;

import static io.skep.gateway.jobs.JobActivationFixture.command;
import static io.skep.gateway.jobs.JobActivationFixture.givenBack;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.access.Grants;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Principal;
import io.skep.domain.engine.Answer.ResourcesNeeded;
import io.skep.domain.engine.kernel.permission.OnlyProcesses;
import io.skep.domain.engine.process.element.model.Listener;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.policy.access.PollGuard;
import io.skep.port.in.Access;
import io.skep.port.in.JobActivation;
import io.skep.port.out.FakeBrokers;
import io.skep.port.out.FakeMembership;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Requests of workers that may take the jobs of some processes only.
class LimitedActivationTest {
  private final JobActivationFixture fixture = new JobActivationFixture();
  private final FakeBrokers brokers = fixture.brokers;
  private final JobActivation jobs = fixture.activation(FakeMembership.withLeaders(1, 1));
  private final FakeWorker worker = new FakeWorker();

  private static ActivateJobs limited(int processes) {
    return command("work", 5)
        .limitedTo(OnlyProcesses.of(IntStream.range(0, processes).mapToObj(i -> "p" + i).toList()));
  }

  @Test
  void shouldNotKeepOthersFromJobsThatItMayNotTake() {
    // given
    var other = new FakeWorker();
    jobs.activate(limited(1), 0, worker);
    fixture.answer();
    jobs.activate(command("work", 5), 0, other);
    fixture.answer();
    assertEquals(List.of(1, 2), fixture.waiting);

    // when
    brokers.news().jobsAvailable(1, "work");
    for (FakeBrokers.Sent each : List.copyOf(brokers.sent.subList(2, 4)))
      each.answer(
          each.command().equals(limited(1))
              ? JobActivationFixture.activated()
              : JobActivationFixture.activated(7));

    // then
    assertEquals(List.of("7", "done"), other.heard);
    assertEquals(List.of(), worker.heard);
    assertEquals(4, brokers.sent.size());
  }

  @Test
  void shouldSendOfThousandsOfIdsOnlyThoseOfProcessesWithJobs() {
    // when
    jobs.activate(limited(5_000), 0, worker);
    assertEquals(command("work", 5).limitedTo(OnlyProcesses.LEFT_OUT), brokers.last().command());
    brokers.last().answer(new ResourcesNeeded(List.of("theirs")));

    // then: it waits
    assertEquals(1, brokers.sent.size());

    // when
    brokers.news().jobsAvailable(1, "work");
    brokers.last().answer(new ResourcesNeeded(List.of("p0", "theirs")));

    // then
    assertEquals(limited(1), brokers.last().command());
    fixture.answer(7);
    assertEquals(List.of("7", "done"), worker.heard);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldGiveJobsBackIfThePermissionWasTakenWhileThePollWaited(boolean isTaken) {
    // given
    var access = new ChangingAccess();
    jobs.activate(limited(1), 0, new PollGuard(access).guard(access.caller(), worker));
    fixture.answer();

    // when
    access.change(isTaken ? Grants.NONE : Grants.ALL);
    brokers.news().jobsAvailable(1, "work");
    fixture.answer(7);

    // then
    assertEquals(isTaken ? List.of("done") : List.of("7", "done"), worker.heard);
    assertEquals(isTaken, brokers.last().command().equals(givenBack(7)));
  }

  private static final class ChangingAccess implements Access {
    private Grants grants = Grants.ALL;
    private Runnable onChange;

    Caller caller() {
      var principal = new Principal("ada", false, "", Map.of(), "");
      return new Caller("ada", Set.of(), List.of(), false, grants, principal);
    }

    void change(Grants others) {
      grants = others;
      onChange.run();
    }

    @Override
    public boolean isOpen() {
      return false;
    }

    @Override
    public void identify(String authorization, Listener listener) {
      listener.identified(caller());
    }

    @Override
    public void identify(Principal principal, Listener listener) {
      listener.identified(caller());
    }

    @Override
    public void onChange(Runnable listener) {
      onChange = listener;
    }
  }
}
