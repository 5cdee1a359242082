package io.skep.bootstrap.replay.recorder;

import static io.skep.bootstrap.replay.recorder.Reflection.call;
import static io.skep.bootstrap.replay.recorder.Reflection.type;

import io.skep.bootstrap.replay.recorder.RecordedLog.Entry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The partitions of the release on the class path. Each command goes through that release's log
/// codec, in an entry of its own.
final class RecordingCluster {
  private static final Class<?> ENGINE = type("domain.engine.Engine");
  private static final Class<?> BATCH = type("port.out.LogCodec$Batch");
  private static final Object CODEC = Reflection.create(type("adapter.sbe.codec.SbeLogCodec"));
  private static final Object READER = Reflection.create(type("adapter.bpmn.ResourceReader"));
  private static final Object LOGIC_VERSION = Reflection.constant(ENGINE, "LOGIC_VERSION");

  /// Ends the wait for a process that never comes to rest.
  private static final int MAX_ROUNDS = 40;

  private final int initialCount;
  private final List<Object> engines = new ArrayList<>();
  private final List<Entry> entries = new ArrayList<>();

  long nowMs = Instant.parse("2027-03-01T00:00:00Z").toEpochMilli();
  int heapMegabytes = 512;

  RecordingCluster(int partitionCount) {
    initialCount = partitionCount;
    for (int id = 1; id <= partitionCount; id++) addPartition();
  }

  /// Adds a partition of which the others know nothing yet.
  void addPartition() {
    Class<?>[] parameters = ENGINE.getConstructors()[0].getParameterTypes();
    engines.add(
        Reflection.create(ENGINE, parameters, engines.size() + 1, initialCount, READER, true));
  }

  List<Entry> entries() {
    return entries;
  }

  void run(int partitionId, Object command) {
    long index = entries.stream().filter(each -> each.partitionId() == partitionId).count() + 1;
    Map<String, ?> stamp =
        Map.of(
            "logicVersion", LOGIC_VERSION,
            "timeMs", ++nowMs,
            "seed", index,
            "firstRequest", index,
            "heapMegabytes", heapMegabytes);
    Object batch = Values.record(BATCH, List.of(), stamp);
    var bytes = (byte[]) call(CODEC, "encodeEntry", batch, List.of(call(CODEC, "encode", command)));
    var logged = (List<?>) call(call(CODEC, "decodeEntry", (Object) bytes), "commands");

    Object engine = engines.get(partitionId - 1);
    if (Reflection.has(engine, "enter", 1)) call(engine, "enter", index);
    if (Reflection.has(engine, "limitTo", 1)) call(engine, "limitTo", heapMegabytes);
    Object outcome = call(engine, "process", logged.getFirst(), nowMs, index, index);
    Object digest =
        Reflection.find("io.skep.domain.engine.OutcomeDigest").map(Reflection::create).orElse(null);
    entries.add(new Entry(partitionId, bytes, Result.allOf(engine, outcome, digest)));
  }

  /// Does what the leaders do without being asked.
  void settle() {
    for (int round = 0, before = -1; round < MAX_ROUNDS && before < entries.size(); round++) {
      before = entries.size();
      for (int id = 1; id <= engines.size(); id++) {
        work(id);
        for (int to = 1; to <= activeCount(id); to++) if (to != id) deliver(id, to);
      }
    }
  }

  private int activeCount(int partitionId) {
    Object engine = engines.get(partitionId - 1);
    if (!Reflection.has(engine, "partitionCount", 0)) return initialCount;
    return Math.min(engines.size(), (int) call(engine, "partitionCount"));
  }

  private void work(int partitionId) {
    Object engine = engines.get(partitionId - 1);
    if ((boolean) call(engine, "hasBacklog")) run(partitionId, "ContinueFollowUps", Map.of());
    if ((long) call(engine, "nextDueAtMs") <= nowMs) run(partitionId, "TriggerDue", Map.of());
    if (Reflection.has(engine, "hasBatches", 0) && (boolean) call(engine, "hasBatches"))
      run(partitionId, "ContinueBatches", Map.of());
  }

  private void deliver(int from, int to) {
    Object mailbox = call(call(call(engines.get(from - 1), "state"), "mailboxes"), "get", to);
    int count = (int) call(mailbox, "unacknowledgedCount");
    if (count == 0) return;
    long first = (long) call(mailbox, "firstUnacknowledged");
    var messages = new ArrayList<>();
    for (int i = 0; i < count; i++) messages.add(call(mailbox, "unacknowledged", i));
    run(
        to,
        "ReceiveMessages",
        Map.of("fromPartition", from, "firstNumber", first, "messages", messages));
    run(from, "AcknowledgeMessages", Map.of("toPartition", to, "upToNumber", first + count - 1));
  }

  private void run(int partitionId, String command, Map<String, ?> values) {
    run(partitionId, Values.named(Result.COMMAND, command, List.of(), values));
  }
}
