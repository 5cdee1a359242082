package io.skep.domain.engine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.admin.purge.PurgeCommand.PurgePartition;
import io.skep.domain.engine.kernel.store.Fingerprints;
import io.skep.domain.engine.operation.transfer.ImportOptions;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.variable.VariableScope;
import io.skep.domain.expression.FakeExpression;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/// After each turn, the fixture also compares the references of each value with the variables.
class StoredValuesTest {
  private static final String A = large('a', 2_000);
  private static final String B = large('b', 2_000);

  /// All values have the same hash here.
  private final EngineFixture partition =
      new EngineFixture(1, 1, new EngineFixture.Shared(new Fingerprints(0)));

  private static String large(char letter, int length) {
    return '"' + String.valueOf(letter).repeat(length) + '"';
  }

  private static String document(String name, String value) {
    return "{\"" + name + "\":" + value + "}";
  }

  private void deployFanOut() {
    partition.deploy(ModelBuilder.process("child").start("start").task("work").end("end"));
    partition.deploy(
        ModelBuilder.process("batch")
            .start("start")
            .each(Each.times(3))
            .call("call", "child")
            .task("after"));
  }

  /// How often a checkpoint has a value.
  private int copiesOnDisk(String value) {
    partition.restart();
    CheckpointMemory stored = partition.checked().checkpoints();
    var parts = new ArrayList<>(stored.records().values());
    parts.add(stored.head());
    int copies = 0;
    for (byte[] part : parts) copies += new String(part, ISO_8859_1).split(value, -1).length - 1;
    return copies;
  }

  private byte[] valueOf(long scopeKey, String name) {
    VariableScope scope = partition.state().variables().get(scopeKey);
    return scope.value(scope.indexOf(name));
  }

  @Test
  void shouldStoreAndLoadAnInheritedValueOnce() {
    // given
    deployFanOut();

    // when
    long root = partition.create("batch", document("list", A));

    // then
    assertEquals(1, copiesOnDisk(A));
    assertEquals(3, partition.elements("child").size());
    for (ElementInstance child : partition.elements("child"))
      assertSame(valueOf(root, "list"), valueOf(child.key(), "list"));
    assertEquals(
        document("list", A),
        partition.activate("work", 1, "list").getFirst().variables().toString());
  }

  @Test
  void shouldStoreAValueThatSeveralChildrenGetOnce() {
    // given
    deployFanOut();
    partition.create("batch");

    // when
    for (ElementInstance child : partition.elements("child"))
      partition.setVariables(child.key(), document("v" + child.key(), A));

    // then
    assertEquals(1, copiesOnDisk(A));
  }

  /// Starts three instances that wait for a signal, and deploys a process that it starts.
  private List<Long> startListeners() {
    partition.deploy(ModelBuilder.process("started").startOnSignal("go", "prices").task("work"));
    partition.deploy(
        ModelBuilder.process("listen")
            .start("start")
            .waitFor("wait", Events.signal("prices"))
            .task("work"));
    return List.of(
        partition.create("listen"), partition.create("listen"), partition.create("listen"));
  }

  @Test
  void shouldStoreTheValueOfASignalOnceWhileAnyReceiverHasIt() {
    // given
    List<Long> listeners = startListeners();

    // when: the delivery is interrupted by a restart
    partition.limitFollowUps(1);
    partition.broadcast("prices", document("list", A));
    partition.restart();
    partition.settle();

    // then
    assertEquals(1, copiesOnDisk(A));
    for (long key : listeners) assertEquals(document("list", A), partition.variables(key));
    assertTrue(
        Transfers.export(partition.state(), listeners.getFirst())
            .instance()
            .toString()
            .contains(A));

    // when
    partition.cancel(listeners.get(0));
    partition.setVariables(listeners.get(1), document("list", B));
    partition.settle();

    // then
    assertEquals(document("list", A), partition.variables(listeners.get(2)));

    // when
    partition.cancel(listeners.get(2));
    partition.cancel(partition.element("started").key());
    partition.settle();

    // then
    assertEquals(0, copiesOnDisk(A));
  }

  @Test
  void shouldStoreTheValueOfASignalForEachReceiverWhileABrokerRunsAnEarlierRelease() {
    // given
    partition.follow(17);
    startListeners();

    // when
    partition.broadcast("prices", document("list", A));

    // then
    assertEquals(4, copiesOnDisk(A));
  }

  @Test
  void shouldChangeOnlyTheVariableThatIsSet() {
    // given
    deployFanOut();
    long root = partition.create("batch", document("list", A));
    List<ElementInstance> children = partition.elements("child");

    // when
    partition.setVariables(root, document("list", "null"));
    partition.setVariables(children.get(0).key(), document("list", B));
    partition.setVariables(children.get(1).key(), document("list", "1"));

    // then
    assertEquals(B, new String(valueOf(children.get(0).key(), "list"), ISO_8859_1));
    assertEquals(A, new String(valueOf(children.get(2).key(), "list"), ISO_8859_1));
    partition.setVariables(children.get(2).key(), document("list", B));
    assertEquals(0, copiesOnDisk(A));
    assertEquals(1, copiesOnDisk(B));
  }

  @Test
  void shouldNotShareValuesBetweenRootInstances() {
    // given
    deployFanOut();
    long first = partition.create("batch", document("list", A));
    long second = partition.create("batch", document("list", A));
    assertEquals(2, copiesOnDisk(A));

    // when
    partition.cancel(first);

    // then
    assertEquals(1, copiesOnDisk(A));
    partition.cancel(second);
    assertEquals(0, copiesOnDisk(A));
    partition.assertNothingLeft();
  }

  @Test
  void shouldLeaveNoValueAfterTheInstanceHasCompleted() {
    // given
    deployFanOut();
    long request = partition.createAwaiting("batch", document("list", A), "list", "own");

    // when
    for (ActivatedJob job : partition.activate("work", 3))
      partition.complete(job, document("own", B));
    assertEquals(1, copiesOnDisk(A));
    assertEquals(1, copiesOnDisk(B));
    partition.work("after");

    // then
    assertEquals("{\"list\":" + A + ",\"own\":" + B + "}", partition.resultOf(request));
    assertEquals(0, copiesOnDisk(A) + copiesOnDisk(B));
    partition.assertNothingLeft();
  }

  @Test
  void shouldNotStoreAReturnedValueAgainForAnOutputMapping() {
    // given
    partition.deploy(ModelBuilder.process("child").start("start").end("end"));
    partition.deploy(
        ModelBuilder.process("batch")
            .start("start")
            .call("call", "child")
            .outputs(FakeExpression.failing("no")));

    // when
    partition.create("batch", document("list", A));

    // then
    assertEquals(document("list", A), partition.variables(partition.element("call").key()));
    assertEquals(1, copiesOnDisk(A));
  }

  @Test
  void shouldKeepAValueThatOneVariableOfARootInstanceHasInThatInstance() {
    // given
    partition.deploy(ModelBuilder.process("plain").start("start").task("work"));

    // when
    long root = partition.create("plain", document("list", A));

    // then
    assertEquals(0, partition.state().variables().values().count());
    partition.setVariables(root, document("copy", A));
    assertEquals(1, copiesOnDisk(A));
  }

  @Test
  void shouldWriteCopiesUntilAllBrokersCanReadStoredValues() {
    // given
    partition.follow(Replayed.VALUES_STORED_IN_EACH_PLACE.replacedInLogic() - 1);
    deployFanOut();
    partition.create("batch", document("list", A));
    assertEquals(4, copiesOnDisk(A));
    assertFalse(
        new String(partition.checked().checkpoints().head(), ISO_8859_1).contains("values"));

    // when
    partition.follow(Engine.LOGIC_VERSION);
    partition.create("batch", document("list", B));

    // then
    assertEquals(1, copiesOnDisk(B));
    List<String> given =
        partition.activate("work", 6, "list").stream()
            .map(job -> job.variables().toString())
            .toList();
    assertEquals(
        List.of(document("list", A), document("list", B)), given.stream().distinct().toList());
    for (ElementInstance root : partition.elements("batch")) partition.cancel(root.key());
    partition.assertNothingLeft();
  }

  @Test
  void shouldUndoAndRestoreReferencesAtEveryStep() {
    for (int looks = 0; looks < 12; looks++) {
      // given
      var other = new EngineFixture();
      other.deploy(ModelBuilder.process("child").start("start").pass("pass").end("end"));
      other.deploy(
          ModelBuilder.process("batch").start("start").each(Each.times(3)).call("call", "child"));
      other.limitFollowUps(1 + new SplittableRandom(looks).nextInt(30));

      // when
      other.processWithFault(EngineFixture.createCommand("batch", document("list", A)), looks);
      other.settle();

      // then
      other.assertNothingLeft();
    }
  }

  @Test
  void shouldStoreValuesAgainAfterAPurge() {
    // given
    deployFanOut();
    partition.create("batch", document("list", A));
    assertEquals(1, copiesOnDisk(A));

    // when
    partition.process(new PurgePartition(List.of()));
    deployFanOut();
    partition.create("batch", document("list", B));

    // then
    assertEquals(0, copiesOnDisk(A));
    assertEquals(1, copiesOnDisk(B));
  }

  @Test
  void shouldExportFullValuesAndStoreThemOnceAfterAnImport() {
    // given
    deployFanOut();
    long root = partition.create("batch", document("list", A));
    var target = new Partitions(1);
    target.deploy(ModelBuilder.process("child").start("start").task("work").end("end"));
    target.deploy(
        ModelBuilder.process("batch")
            .start("start")
            .each(Each.times(3))
            .call("call", "child")
            .task("after"));

    // when
    Transfers.install(
        target, Transfers.export(partition.state(), root).instance(), ImportOptions.USUAL);

    // then
    assertEquals(1, target.get(1).state().variables().values().count());
    List<ActivatedJob> jobs = target.get(1).activate("work", 3, "list");
    assertEquals(3, jobs.size());
    for (ActivatedJob job : jobs) assertEquals(document("list", A), job.variables().toString());
  }

  @Test
  void shouldCountAMappedValueOnceTowardTheSizeOfAnInstance() {
    // given: a limit of 2 MB, and 5 iterations with the same 600 KB
    partition.limitTo(16);
    partition.deploy(
        ModelBuilder.process("batch")
            .start("start")
            .each(Each.times(5))
            .task("work")
            .inputs(FakeExpression.mapping("list", visible -> visible.value("list"))));
    partition.create("batch", document("list", large('a', 600_000)));
    partition.settle();
    List<ElementInstance> all = partition.elements("work");
    List<ElementInstance> iterations = all.subList(all.size() - 5, all.size());

    // when
    var answers = new ArrayList<Answer>();
    for (int i = 0; i < 3; i++)
      answers.add(
          partition.setLocalVariables(
              iterations.get(i).key(), document("list", large((char) ('b' + i), 600_000))));

    // then: each replacement adds a value, but a small one is always accepted
    assertInstanceOf(Answer.Done.class, answers.get(1));
    EngineFixture.assertRejected(Reason.INVALID_STATE, answers.get(2));
    assertTrue(
        partition.setLocalVariables(iterations.get(2).key(), document("list", "null"))
            instanceof Answer.Done);
  }
}
