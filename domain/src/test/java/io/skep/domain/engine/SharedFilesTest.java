package io.skep.domain.engine;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.admin.scale.ScaleCommand.SetPartitionCount;
import io.skep.domain.engine.admin.scale.ScaleCommand.ShareDefinitions;
import io.skep.domain.engine.kernel.outbox.Mailbox;
import io.skep.domain.engine.kernel.outbox.OutboxCommand.ReceiveMessages;
import io.skep.domain.engine.kernel.outbox.OutboxCommand.RefuseMessage;
import io.skep.domain.engine.kernel.store.Aggregates;
import io.skep.domain.engine.process.deployment.DeployedProcess;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeleteResource;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.signal.SignalCommand.BroadcastSignal;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.json.JsonObject;
import io.skep.domain.limit.Footprint;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A file with several processes is stored and sent once.
class SharedFilesTest {
  private static final int FILE_BYTES = 50_000;
  private static final int PROCESSES = 40;
  private static final int LOGIC_OF_0_5 = 17;

  private final FakeResources files = new FakeResources();
  private final Resource landscape = landscape("all.bpmn");

  /// One partition, whose checkpoints evict everything.
  private final class Replica {
    private final CheckpointMemory memory = new CheckpointMemory();
    private final int id;
    private final int partitions;
    private Engine engine;
    private int logic = Engine.LOGIC_VERSION;
    private List<Event> events = List.of();

    Replica(int id, int partitions) {
      this.id = id;
      this.partitions = partitions;
      engine = new Engine(id, partitions, files, false);
    }

    Answer process(Command command) {
      Outcome outcome = engine.process(command, logic, EngineFixture.START_MS, 1, 1);
      assertNull(outcome.fault());
      events = List.copyOf(outcome.events());
      return outcome.answer();
    }

    List<Long> deploy(Resource... resources) {
      Answer answer = process(new DeployResources(List.of(resources), TENANT));
      return assertInstanceOf(Answer.ResourcesDeployed.class, answer).processes().stream()
          .map(DeployedProcess::key)
          .toList();
    }

    /// Restores from index entries and from records in turns.
    void restart() {
      memory.begin(engine);
      memory.finish();
      long digest = EngineDigest.of(engine);
      engine = memory.restore(new Engine(id, partitions, files, false), files);
      assertEquals(digest, EngineDigest.of(engine));
    }

    long storedBytes() {
      Aggregates all = engine.state().aggregates();
      return Arrays.stream(all.sortedKeys()).map(key -> all.bytesOf(key).length).sum();
    }

    List<Command> mail() {
      Mailbox mailbox = engine.state().mailboxes().get(2);
      return IntStream.range(0, mailbox.unacknowledgedCount())
          .mapToObj(mailbox::unacknowledged)
          .toList();
    }

    void assertRuns(String processId) {
      long before = engine.state().jobs().countActivatable("work");
      process(EngineFixture.createCommand(processId, "{}"));
      assertEquals(before + 1, engine.state().jobs().countActivatable("work"));
    }
  }

  private Resource landscape(String name) {
    var models = new ArrayList<ProcessModel>();
    for (int i = 1; i < PROCESSES; i++)
      models.add(
          ModelBuilder.process("p" + i).versionTag("t" + i).start("start").task("work").build());
    models.add(ModelBuilder.process("alarm").startOnSignal("start", "go").task("work").build());
    return files.largeFile(name, FILE_BYTES, models.toArray(ProcessModel[]::new));
  }

  private static long bytesOf(List<Command> messages) {
    var out = new StateWriter();
    for (Command message : messages) Command.FORM.write(message, out);
    return out.size();
  }

  private static void assertCopies(int copies, long bytes) {
    assertEquals(copies, bytes / FILE_BYTES, () -> "copies of the file in " + bytes + " bytes");
  }

  @Test
  void shouldStoreTheFileOnceAndRunItsProcessesAfterRestarts() {
    // given
    var replica = new Replica(1, 1);
    List<Long> keys = replica.deploy(landscape);
    assertCopies(1, replica.storedBytes());

    for (int i = 1; i <= 3; i++) {
      // when
      replica.restart();

      // then
      State state = replica.engine.state();
      assertEquals(0, state.processes().residentCount());
      assertArrayEquals(
          landscape.content(), state.processes().deployed(keys.get(5)).resource().content());
      assertEquals(keys.get(6), state.processes().tagged("p7", "t7", TENANT).key());
      replica.process(new BroadcastSignal("go", JsonObject.empty(), TENANT));
      replica.assertRuns("p" + i);
      assertEquals(2L * i, state.jobs().countActivatable("work"));
    }
  }

  @Test
  void shouldKeepTheFileUntilItsLastVersionHasEnded() {
    // given two versions of each process, since another file of the deployment has changed
    var replica = new Replica(1, 1);
    var keys = new ArrayList<>(replica.deploy(landscape));
    replica.restart();
    ProcessModel other = ModelBuilder.process("other").start("start").build();
    keys.addAll(replica.deploy(landscape, files.file("other.bpmn", other)));
    assertCopies(1, replica.storedBytes());
    long last = keys.remove(PROCESSES + 3);

    // when
    for (long key : keys) replica.process(new DeleteResource(key));
    replica.restart();
    replica.assertRuns("p4");
    long instanceKey = replica.engine.state().aggregates().sortedKeys()[2];
    replica.process(new DeleteResource(last, true));
    replica.restart();

    // then
    assertCopies(1, replica.storedBytes());

    // when
    replica.process(new CancelProcessInstance(instanceKey));
    replica.restart();

    // then
    assertEquals(0, replica.storedBytes());
    replica.deploy(landscape);
    replica.restart();
    replica.assertRuns("p1");
  }

  @Test
  void shouldSendEachFileOnceForEachDeployment() {
    // given
    var first = new Replica(1, 2);
    var second = new Replica(2, 2);
    var form = new ProcessReader.Document(ResourceKind.FORM, "entry", "");
    var deployment = new DeployResources(List.of(landscape, files.file("a.form", form)), TENANT);

    // when
    first.process(deployment);
    first.process(deployment);
    first.restart();
    second.process(new ReceiveMessages(1, 1, first.mail()));
    second.restart();

    // then
    assertCopies(2, bytesOf(first.mail()));
    assertCopies(1, second.storedBytes());
    second.assertRuns("p39");
  }

  @Test
  void shouldRepairAPartitionThatHasRefusedAFileWhenItIsDeployedAgain() {
    // given
    var first = new Replica(1, 2);
    var second = new Replica(2, 2);
    var deployment = new DeployResources(List.of(landscape), TENANT);
    first.process(deployment);
    second.process(new RefuseMessage(1, 1, first.mail().getFirst(), "a fault"));

    // when
    first.process(deployment);
    second.process(new ReceiveMessages(1, 1, first.mail()));

    // then
    assertCopies(1, second.storedBytes());
    second.assertRuns("p39");
  }

  @ParameterizedTest
  @ValueSource(ints = {LOGIC_OF_0_5, 18})
  void shouldSendTheFileOnceToANewPartition(int deployedUnder) {
    // given
    var first = new Replica(1, 1);
    first.logic = deployedUnder;
    first.deploy(landscape);
    first.deploy(landscape("changed.bpmn"));
    first.restart();
    assertCopies(deployedUnder == LOGIC_OF_0_5 ? 2 * PROCESSES : 2, first.storedBytes());
    first.logic = Engine.LOGIC_VERSION;
    first.process(new SetPartitionCount(2));
    var second = new Replica(2, 2);

    // when
    long after = 0;
    do {
      after = ((Answer.Done) first.process(new ShareDefinitions(2, after))).key();
    } while (after != 0);
    second.process(new ReceiveMessages(1, 1, first.mail()));

    // then
    assertCopies(2, bytesOf(first.mail()));
    assertCopies(2, second.storedBytes());
    assertEquals(2 * PROCESSES, second.engine.state().processes().size());
    second.assertRuns("p39");
  }

  @Test
  void shouldKeepTheStoredBytes() {
    // given
    var replica = new Replica(1, 1);
    ProcessModel a = ModelBuilder.process("a").versionTag("t").start("start").build();
    ProcessModel b = ModelBuilder.process("b").startOnSignal("start", "go").build();

    // when
    replica.deploy(files.fileWith("f", "ab", a, b));
    replica.restart();

    // then
    var found = new StringBuilder();
    HexFormat hex = HexFormat.of();
    replica
        .memory
        .places()
        .forEach(
            (key, place) ->
                found.append(
                    "%x %s %s\n"
                        .formatted(
                            key,
                            hex.formatHex(replica.memory.read(place)),
                            hex.formatHex(replica.memory.entry(place)))));
    assertEquals(
        """
        4000000000002 0b0266046162 0b00c43f040261027400000262000002020c5349474e414c04676f
        8000000000002 230261028480808080808008026600123c64656661756c743e041282808080808080088480808080808004 0300020261028480808080808008026600123c64656661756c743e041282808080808080088480808080808004
        8000000000003 230262028680808080808008026600123c64656661756c743e041282808080808080088480808080808004 0300020262028680808080808008026600123c64656661756c743e041282808080808080088480808080808004
        """,
        found.toString(),
        "Key, record and index entry. Raise IndexEntries.FORMAT if an entry changes");
  }

  @Test
  void shouldCountTheFileOnceInHeapEstimates() {
    // when
    var replica = new Replica(1, 1);
    replica.deploy(landscape);

    // then
    assertTrue(Footprint.ofEvents(replica.events) < 10 * FILE_BYTES);
    assertTrue(Footprint.ofDeployed(replica.events) < 10 * FILE_BYTES);
  }
}
