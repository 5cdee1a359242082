package io.skep.domain.engine;

import static io.skep.domain.engine.EngineFixture.START_MS;
import static io.skep.domain.engine.EngineFixture.TENANT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.skep.domain.engine.admin.scale.ScaleCommand.SetPartitionCount;
import io.skep.domain.engine.admin.scale.ScaleCommand.ShareDefinitions;
import io.skep.domain.engine.kernel.outbox.Mailbox;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeleteResource;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DistributeDeployment;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DistributeResources;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.engine.process.element.event.SubscribedStartEvent.Trigger;
import io.skep.domain.engine.process.element.model.ConnectorElement;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.signal.SignalCommand.BroadcastSignal;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Which deployed files are parsed when a partition is restored, and which stay in memory.
class DefinitionsOnDemandTest {
  private final FakeResources resources = new FakeResources();
  private final CountingReader reader = new CountingReader();
  private final CheckpointMemory memory = new CheckpointMemory();
  private Engine engine = new Engine(1, 1, reader, false);

  private final class CountingReader implements ProcessReader {
    final List<String> parsed = new ArrayList<>();

    @Override
    public Reading read(String resourceName, byte[] content) {
      parsed.add(resourceName);
      return resources.read(resourceName, content);
    }

    @Override
    public Optional<String> scanVersionTag(Resource file, String bpmnProcessId) {
      ProcessModel model =
          ((Readable) resources.read(file.name(), file.content())).processes().getFirst();
      return model.connectors().isEmpty() ? Optional.of(model.versionTag()) : Optional.empty();
    }
  }

  @Test
  void shouldRestoreWithoutParsingOrKeepingDefinitions() {
    // given
    for (int i = 0; i < 20; i++) {
      deploy("version-" + i, oneTask("order").versionTag("v" + i).build());
      deploy("process-" + i, oneTask("other-" + i).build());
      deployForm("form-" + i);
      process(EngineFixture.createCommand("order", "{}"));
    }

    // when
    restart();

    // then
    assertEquals(List.of(), reader.parsed);
    assertEquals(0, state().processes().residentCount());
    assertEquals(0, state().resources().residentCount());
    assertEquals(20, state().jobs().countActivatable("work"));
  }

  @Test
  void shouldParseOnlyTheVersionThatIsUsedAndOnlyOnce() {
    // given
    for (int i = 0; i < 5; i++) deploy("v" + i, oneTask("order").versionTag("v" + i).build());
    restart();

    // when
    process(EngineFixture.createCommand("order", "{}"));
    process(EngineFixture.createCommand("order", "{}"));

    // then
    assertEquals(2, state().processes().tagged("order", "v1", TENANT).version());
    assertNull(state().processes().tagged("order", "missing", TENANT));
    assertEquals(List.of("v4", "v1"), reader.parsed);
  }

  @Test
  void shouldLoadNoDefinitionsForWaitingStartEvents() {
    // given
    deploy("old", onSignal().build());
    deploy("new", onSignal().build());
    deploy("timed", timed().build());

    // when
    restart();

    // then
    assertEquals(List.of(), reader.parsed);
    assertEquals(0, state().processes().residentCount());
    process(new BroadcastSignal("go", JsonObject.empty(), TENANT));
    assertEquals(1, state().jobs().countActivatable("work"));
    assertEquals("report", state().startTimers().all().getFirst().definition().bpmnProcessId());
  }

  @Test
  void shouldParseOnlyVersionsWithWaitingStartEventsAndOnlyOnceIfThereIsNoIndex() {
    // given
    deploy("old", onSignal().build());
    long newest = deploy("new", onSignal().build());
    deploy("timed", timed().build());
    deploy("plain", oneTask("order").build());
    checkpoint();
    reader.parsed.clear();

    // when
    memory.restoreFromRecords(new Engine(1, 1, reader, false), reader);
    engine = memory.restoreFromIndex(new Engine(1, 1, reader, false), reader);

    // then
    assertEquals(List.of("new"), reader.parsed);

    // when a version that was only scanned becomes the newest
    process(new DeleteResource(newest));
    restart();

    // then
    process(new BroadcastSignal("go", JsonObject.empty(), TENANT));
    assertEquals(1, state().jobs().countActivatable("work"));
  }

  @Test
  void shouldCloseTheStartEventsOfADeletedVersionThatWasNotInMemory() {
    // given
    long first = deploy("old", onSignal().build());
    long second = deploy("new", onSignal().build());
    long timed = deploy("timed", timed().build());
    restart();

    // when
    process(new DeleteResource(second));
    process(new DeleteResource(timed));

    // then
    var waiting = state().startSubscriptions().of(Trigger.SIGNAL, "go", TENANT);
    assertEquals(List.of(first), waiting.stream().map(each -> each.definition().key()).toList());
    assertEquals(List.of(), state().startTimers().all());
  }

  @Test
  void shouldListInboundConnectorsWithoutKeepingTheirDefinitions() {
    // given
    ProcessModel plain = oneTask("hook").build();
    var webhook =
        new ConnectorElement(
            "start", "webhook", ConnectorElement.Trigger.NONE_START, "", List.of());
    deploy(
        "hook",
        new ProcessModel(
            "hook", "v1", plain.elements(), plain.flows(), List.of(webhook), Map.of()));
    var before = state().processes().inbound().listing(ModelRules.RELEASE_0_4);

    // when
    restart();

    // then
    assertEquals(0, state().processes().residentCount());
    assertEquals(before, state().processes().inbound().listing(ModelRules.RELEASE_0_4));
    Engine fromRecords = memory.restoreFromRecords(new Engine(1, 1, reader, false), reader);
    assertEquals(before, fromRecords.state().processes().inbound().listing(ModelRules.RELEASE_0_4));
    assertEquals(1, state().processes().tagged("hook", "v1", TENANT).version());
  }

  @Test
  void shouldEvictNewestVersionsWhenMemoryIsShort() {
    // given
    for (int i = 0; i < 5; i++) {
      deploy("process-" + i, oneTask("process-" + i).build());
      deployForm("form-" + i);
    }

    // when
    checkpoint();

    // then
    assertEquals(0, state().processes().residentCount());
    assertEquals(0, state().resources().residentCount());
  }

  @Test
  void shouldKeepNoDefinitionsAfterASurvey() {
    // given
    for (int i = 0; i < 5; i++) deploy("v" + i, oneTask("order").build());
    restart();
    var events = new ArrayList<Event>();

    // when
    var survey = new EngineSurvey(engine);
    while (survey.next(events::add)) {}

    // then
    assertEquals(5, events.size());
    assertEquals(0, state().processes().residentCount());
  }

  @Test
  void shouldGiveANewPartitionAllVersionsInOrderWithoutParsingThem() {
    // given
    var keys = new ArrayList<Long>();
    for (int i = 0; i < 20; i++) {
      keys.add(deploy("v" + i, oneTask("order-" + i % 3).build()));
      keys.add(deployForm("form-" + i));
    }
    process(new DeleteResource(keys.remove(4)));
    restart();
    process(new SetPartitionCount(2));

    // when
    long after = 0;
    do {
      after = assertInstanceOf(Answer.Done.class, process(new ShareDefinitions(2, after))).key();
    } while (after != 0);

    // then
    Mailbox mailbox = state().mailboxes().get(2);
    var sent = new ArrayList<Long>();
    for (int i = 0; i < mailbox.unacknowledgedCount(); i++) {
      if (mailbox.unacknowledged(i) instanceof DistributeDeployment(_, var processes))
        sent.add(processes.getFirst().key());
      if (mailbox.unacknowledged(i) instanceof DistributeResources(_, var files))
        sent.add(files.getFirst().key());
    }
    assertEquals(keys, sent);
    assertEquals(List.of(), reader.parsed);
  }

  private static ModelBuilder oneTask(String id) {
    return ModelBuilder.process(id).start("start").task("work").end("end");
  }

  private static ModelBuilder onSignal() {
    return ModelBuilder.process("alarm").startOnSignal("start", "go").task("work");
  }

  private static ModelBuilder timed() {
    return ModelBuilder.process("report").startOnTimer("time", Events.after("PT1H")).task("write");
  }

  private State state() {
    return engine.state();
  }

  private long deploy(String fileName, ProcessModel model) {
    return deploy(resources.file(fileName, model)).processes().getFirst().key();
  }

  private long deployForm(String id) {
    var form = new ProcessReader.Document(ResourceKind.FORM, id, "");
    return deploy(resources.file(id + ".form", form)).resources().getFirst().key();
  }

  private Answer.ResourcesDeployed deploy(Resource file) {
    Answer answer = process(new DeployResources(List.of(file), TENANT));
    return assertInstanceOf(Answer.ResourcesDeployed.class, answer);
  }

  private Answer process(Command command) {
    Outcome outcome = engine.process(command, START_MS, 1, 1);
    assertNull(outcome.fault());
    return outcome.answer();
  }

  /// Evicts all that can be evicted.
  private void checkpoint() {
    memory.begin(engine);
    memory.finish();
  }

  private void restart() {
    checkpoint();
    long digest = EngineDigest.of(engine);
    reader.parsed.clear();
    engine = memory.restoreFromIndex(new Engine(1, 1, reader, false), reader);
    assertEquals(digest, EngineDigest.of(engine));
  }
}
