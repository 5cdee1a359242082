package io.skep.domain.engine.admin.rollout;

import static io.skep.domain.engine.EngineFixture.START_MS;
import static io.skep.domain.engine.EngineFixture.TENANT;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.FakeResources;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Outcome;
import io.skep.domain.engine.State;
import io.skep.domain.engine.kernel.outbox.Mailbox;
import io.skep.domain.engine.kernel.outbox.OutboxCommand.AcknowledgeMessages;
import io.skep.domain.engine.kernel.outbox.OutboxCommand.ReceiveMessages;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.timer.TimerCommand.TriggerDue;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// Partitions without the checks of `EngineFixture`, for tests with many commands.
final class PlainEngines {
  private final FakeResources resources = new FakeResources();
  private final List<Engine> engines = new ArrayList<>();
  private long nowMs = START_MS;

  PlainEngines(int count) {
    for (int id = 1; id <= count; id++) engines.add(new Engine(id, count, resources, false));
  }

  State state(int partitionId) {
    return engines.get(partitionId - 1).state();
  }

  /// Returns `null` if the answer waits for other partitions.
  Answer run(int partitionId, Command command) {
    Outcome outcome = engines.get(partitionId - 1).process(command, nowMs, 1, 1);
    assertNull(outcome.fault());
    return outcome.answer();
  }

  /// Deploys a new version of each process, whose instances end at once.
  Answer deploy(boolean isStaged, String... processIds) {
    var files = new ArrayList<Resource>();
    for (String id : processIds)
      files.add(resources.file(id + ".bpmn", ModelBuilder.process(id).start("start").build()));
    return run(1, new DeployResources(files, TENANT, isStaged));
  }

  Answer deploy(boolean isStaged, ModelBuilder model) {
    Resource file = resources.file("model.bpmn", model.build());
    return run(1, new DeployResources(List.of(file), TENANT, isStaged));
  }

  /// Moves the clock, and runs what is due by then.
  void pass(long ms) {
    nowMs += ms;
    for (int id = 1; id <= engines.size(); id++)
      while (engines.get(id - 1).nextDueAtMs() <= nowMs) run(id, new TriggerDue());
  }

  /// Delivers the messages to partition 1, and then those from it.
  void deliver() {
    for (int id = 2; id <= engines.size(); id++) deliver(id, 1);
    for (int id = 2; id <= engines.size(); id++) deliver(1, id);
  }

  private void deliver(int from, int to) {
    Mailbox mailbox = state(from).mailboxes().get(to);
    List<Command> messages =
        IntStream.range(0, mailbox.unacknowledgedCount())
            .mapToObj(mailbox::unacknowledged)
            .toList();
    if (messages.isEmpty()) return;
    run(to, new ReceiveMessages(from, mailbox.firstUnacknowledged(), messages));
    run(from, new AcknowledgeMessages(to, mailbox.lastSent()));
  }
}
