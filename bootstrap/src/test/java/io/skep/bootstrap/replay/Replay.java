package io.skep.bootstrap.replay;

import io.skep.adapter.sbe.codec.SbeLogCodec;
import io.skep.bootstrap.replay.recorder.RecordedLog;
import io.skep.bootstrap.replay.recorder.Result;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.Outcome;
import io.skep.domain.engine.OutcomeDigest;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.expression.StartForm;
import io.skep.port.out.LogCodec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Replays recorded logs with this release's codec, model readers and engine.
final class Replay {
  /// The releases that have recorded logs, oldest first.
  static final List<String> RELEASES = List.of("0.1", "0.2", "0.3", "0.4", "0.5", "0.6");

  /// The logs that do not replay as recorded, by release and title.
  private static final Set<String> KNOWN_DIFFERENCES =
      Set.of(
          // Its library failed on this file. Today's rejection takes a position, but no key either.
          "0.1 The cancel listener of a stopped instance has an incident",
          // It dropped the fraction of a second.
          "0.1 A timer's expression gives a time: cycle(=cycle(2, duration(\"PT1.5S\")))");

  private final LogCodec codec = new SbeLogCodec();
  private final ProcessReader reader = new RememberingReader();

  /// Parses each file once, because most are in the logs of several releases.
  private static final class RememberingReader implements ProcessReader {
    private final ProcessReader reader = DaggerReplayComponent.create().reader();
    private final Map<List<Object>, Reading> readings = new HashMap<>();

    @Override
    public Reading read(String name, byte[] content) {
      return readings.computeIfAbsent(
          List.of(name, ByteBuffer.wrap(content)), _ -> reader.read(name, content));
    }

    @Override
    public Expression readExpression(String text) {
      return reader.readExpression(text);
    }

    @Override
    public Optional<StartForm> startForm(Resource file, String bpmnProcessId) {
      return reader.startForm(file, bpmnProcessId);
    }
  }

  static List<RecordedLog> logsOf(String release) {
    try (var in = Replay.class.getResourceAsStream("logs-of-" + release + ".gz")) {
      return RecordedLog.readAll(in).stream()
          .filter(log -> !KNOWN_DIFFERENCES.contains(release + " " + log.title()))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  int logicVersionOf(RecordedLog log) {
    return codec.decodeEntry(log.entries().getFirst().bytes()).batch().logicVersion();
  }

  /// Describes the first result that is not as recorded.
  Optional<String> differenceIn(RecordedLog log) {
    var engines = new HashMap<Integer, Engine>();
    var indexes = new HashMap<Integer, Long>();
    for (RecordedLog.Entry entry : log.entries()) {
      long index = indexes.merge(entry.partitionId(), 1L, Long::sum);
      Engine engine =
          engines.computeIfAbsent(
              entry.partitionId(), id -> new Engine(id, log.partitionCount(), reader, true));
      LogCodec.Entry decoded = codec.decodeEntry(entry.bytes());
      List<Result> results = apply(decoded, index, engine);
      String difference =
          difference(known(entry.results(), Result.eventTypes()), known(results, log.eventTypes()));
      if (difference != null)
        return Optional.of(
            "'%s', entry %d of partition %d (%s): %s"
                .formatted(
                    log.title(),
                    index,
                    entry.partitionId(),
                    decoded.commands().getFirst().getClass().getSimpleName(),
                    difference));
    }
    return Optional.empty();
  }

  private static List<Result> apply(LogCodec.Entry entry, long index, Engine engine) {
    LogCodec.Batch stamp = entry.batch();
    engine.enter(index);
    engine.limitTo(stamp.heapMegabytes());
    Outcome outcome =
        engine.process(
            entry.commands().getFirst(),
            stamp.logicVersion(),
            stamp.timeMs(),
            stamp.seedOf(0),
            stamp.firstRequest());
    return Result.allOf(engine, outcome, new OutcomeDigest());
  }

  /// Leaves out the events that the other release does not have. The position still counts them.
  private static List<Result> known(List<Result> results, Set<String> eventTypes) {
    return results.stream()
        .filter(each -> !each.isEvent() || eventTypes.contains(each.type()))
        .toList();
  }

  /// Compares the components that both releases have. Both lists end with the turn's summary.
  private static String difference(List<Result> recorded, List<Result> replayed) {
    for (int i = 0; i < recorded.size(); i++) {
      Result expected = recorded.get(i);
      Result actual = replayed.get(i);
      if (!expected.type().equals(actual.type()))
        return "expected %s, but got %s".formatted(expected, actual);
      for (var value : expected.values().entrySet()) {
        String now = actual.values().getOrDefault(value.getKey(), value.getValue());
        if (!now.equals(value.getValue()))
          return "expected %s of %s to be %s, but it is %s"
              .formatted(value.getKey(), expected.type(), value.getValue(), now);
      }
    }
    return null;
  }
}
