package io.skep.domain.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.skep.domain.Seeds;
import io.skep.domain.engine.admin.envelope.IdempotentCommand;
import io.skep.domain.engine.admin.idempotency.KeyedRequest;
import io.skep.domain.engine.kernel.store.Aggregate.Kind;
import io.skep.domain.engine.kernel.store.Presence;
import io.skep.domain.engine.operation.transfer.ImportOptions;
import io.skep.domain.engine.process.businessid.BusinessIdCommand;
import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.expression.ProcessReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Restores from stored index entries. Besides, every test with an [EngineFixture] restores from
/// entries and from records in turns, and compares the entries.
class IndexEntriesTest {
  private static final int SEEDS = Integer.getInteger("seeds", 15);
  private static final String PERSONAL = "jane.doe";

  @Test
  @Tag("slow")
  void shouldRestoreTheSameStateFromIndexEntriesWithoutReadingRecords() {
    Seeds.of(SEEDS, IndexEntriesTest::compare);
  }

  private static void compare(SplittableRandom random) {
    // given
    var partitions = new Partitions(1);
    var ids = List.of("one", OpenProfile.CALLED);
    for (String id : ids) partitions.deploy(ModelGenerator.open(id, random));
    var client = new RandomClient(random, partitions, 1, ids);
    for (int step = 0; step < 40; step++) client.step();
    EngineFixture partition = partitions.get(1);
    CheckedEngine checked = partition.checked();
    CheckpointMemory memory = checked.checkpoints();
    if (memory.isOpen()) memory.finish();
    memory.begin(partition.engine());
    memory.finish();
    List<Object> expected = contentOf(partition.engine());

    // when
    int reads = memory.reads();
    Engine fromEntries = memory.restoreFromIndex(checked.newEngine(), partition.resources());
    assertEquals(reads, memory.reads());
    Engine fromRecords = memory.restoreFromRecords(checked.newEngine(), partition.resources());

    // then
    for (Engine restored : List.of(fromEntries, fromRecords)) {
      assertEquals(expected, contentOf(restored));
      Presence.bringAllBack(restored.state().aggregates());
      StateInvariants.check(restored.state(), partition.isLossless());
    }
  }

  /// The state, and what its indexes give in their order.
  private static List<Object> contentOf(Engine engine) {
    State state = engine.state();
    var content = new ArrayList<Object>();
    content.add(EngineDigest.of(engine));
    content.addAll(state.due().dueAt(Long.MAX_VALUE, Integer.MAX_VALUE));
    for (String queue : new TreeSet<>(state.jobs().activatableQueues())) {
      List<String> queues = List.of(queue);
      for (Job job = state.jobs().nextActivatable(queues);
          job != null;
          job = state.jobs().nextActivatable(queues, null, job.priority(), job.position()))
        content.add(queue + " " + job.key());
    }
    content.add(state.messages().count());
    content.add(state.messageSubscriptions().freeCount());
    content.add(state.signalSubscriptions().count());
    content.add(state.startLocks().count());
    return content;
  }

  @Test
  @SuppressWarnings("EnumOrdinal") // as in the entries
  void shouldKeepTheBytesOfEntriesWithinAVersion() {
    // given
    var checksums = new EnumMap<Kind, CRC32C>(Kind.class);

    // when
    for (byte[] entry : entriesOfAllKinds())
      checksums.computeIfAbsent(Kind.values()[entry[0]], _ -> new CRC32C()).update(entry);

    // then
    var found = new StringBuilder("format " + (IndexEntries.VERSION & 0xFFFF));
    checksums.forEach((kind, crc) -> found.append("\n%s %x".formatted(kind, crc.getValue())));
    assertEquals(
        """
        format 5
        MESSAGE 5bb91815
        MESSAGE_SUBSCRIPTION c349886b
        INSTANCE edebfaa4
        DEFINITION 1ec06c96
        RESOURCE 4b4e525a
        CLAIM 9deb373f
        RECEIPT 539ec153
        KEY_PAGE 4717c762""",
        found.toString(),
        "Brokers have stored these entries: raise IndexEntries.FORMAT if one changes");
  }

  @Test
  void shouldKeepCorrelationKeysAndIdsOutOfEntries() {
    // when
    List<byte[]> entries = entriesOfAllKinds();

    // then
    for (byte[] entry : entries) {
      String text = new String(entry, StandardCharsets.ISO_8859_1);
      assertFalse(text.contains(PERSONAL), text);
    }
  }

  /// With a released logic version, so that new features do not change the keys.
  private static List<byte[]> entriesOfAllKinds() {
    var partitions = new Partitions(1);
    EngineFixture partition = partitions.get(1);
    partition.follow(12);
    partition.process(new BusinessIdCommand.ConfigureUniqueness(true));
    partitions.deploy(
        ModelBuilder.process("order")
            .start("start")
            .task("work")
            .interruptedBy("late", Events.after("PT1H"))
            .at("work")
            .interruptedBy("paid", Events.message("paid", "customer"))
            .at("work")
            .interruptedBy("stop", Events.signal("stop"))
            .at("work")
            .interruptedBy("flagged", Events.condition("flag", _ -> false)));
    partitions.deploy(ModelBuilder.process("claim").startOnMessage("start", "claimed").task("a"));
    partitions.deploy(ModelBuilder.process("plain").start("start").task("b"));
    partition.deploy(
        partition.file("a.form", new ProcessReader.Document(ResourceKind.FORM, "form", "v1")));
    var create =
        EngineFixture.createCommand("order", "{\"customer\":\"%s\"}".formatted(PERSONAL))
            .with(List.of(), new InstanceDetails(List.of(), PERSONAL, List.of()));
    partition.process(new IdempotentCommand(create, new KeyedRequest(1, 2, 3, 3_600_000, false)));
    partitions.publish("claimed", PERSONAL, "{}", Duration.ofHours(1));
    String imported =
        "{'formatVersion':1,'source':'old','id':'%s','process':{'id':'plain','version':1},'children':[{'elementId':'b'}]}"
            .formatted(PERSONAL);
    Transfers.install(
        partitions, EngineFixture.json(imported.replace('\'', '"')), ImportOptions.USUAL);
    partitions.settle();
    partition.restart();
    CheckpointMemory memory = partition.checked().checkpoints();
    // The same entries whether the last restore has read records or not.
    memory.restoreFromRecords(partition.checked().newEngine(), partition.resources());
    return memory.places().values().stream().map(memory::entry).toList();
  }
}
