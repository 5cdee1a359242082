package io.skep.analysis.replay;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.analysis.replay.Playback.MissingInput;
import io.skep.analysis.replay.Playback.NewIncident;
import io.skep.analysis.replay.Playback.Stop;
import io.skep.analysis.replay.Playback.Stuck;
import io.skep.analysis.replay.Trace.Move;
import io.skep.analysis.replay.Trace.Step;
import io.skep.domain.json.JsonObject;
import io.skep.port.in.query.InstanceReplays.Difference;
import io.skep.port.in.query.InstanceReplays.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The first point at which a replay differs from its recording.
///
/// Paths are compared by where the tokens went from each element instance. The order of parallel
/// branches and the IDs of sequence flows do not count.
///
/// @param detail what applies to this instance only
record Comparison(Difference difference, @Nullable String detail) {
  private static final int MAX_VALUE_CHARS = 100;
  private static final int MAX_MESSAGE_CHARS = 500;

  /// Where two paths part.
  private record Fork(
      String processId,
      String elementId,
      @Nullable String recordedNextId,
      @Nullable String replayedNextId,
      String sentence) {}

  static Comparison of(String processId, NotReplayable reason) {
    return plain(Outcome.NOT_REPLAYABLE, reason, processId, reason.description());
  }

  private static Comparison plain(
      Outcome outcome, @Nullable NotReplayable reason, String processId, String description) {
    var obstacle = reason == null ? null : reason.obstacle();
    return new Comparison(
        new Difference(outcome, obstacle, description, processId, null, null, null, null, null),
        null);
  }

  static Comparison of(Recording recording, Playback.Result replay) {
    Trace recorded = recording.trace();
    Fork fork = forkOf(recording, replay.trace(), replay.stop() == null);
    if (replay.stop() != null) return stopped(recording, fork, replay.stop());
    if (fork == null) fork = differentEnd(recording, replay.trace());
    if (fork != null)
      return new Comparison(at(fork, Outcome.DIFFERENT_PATH, fork.sentence, null), null);
    var names = new TreeSet<>(recorded.writers().keySet());
    names.addAll(replay.trace().writers().keySet());
    names.removeIf(name -> Objects.equals(valueOf(recorded, name), valueOf(replay.trace(), name)));
    return names.isEmpty()
        ? plain(Outcome.SAME, null, recording.processId(), "Same path and same final variables.")
        : differentResult(recording, replay.trace(), List.copyOf(names));
  }

  /// @param hasEnded whether the replay has ended; otherwise, it may yet make the missing moves
  private static @Nullable Fork forkOf(Recording recording, Trace replayed, boolean hasEnded) {
    List<Move> added = surplus(replayed.moves(), recording.trace().moves());
    List<Move> removed = surplus(recording.trace().moves(), replayed.moves());
    if (added.isEmpty() && (removed.isEmpty() || !hasEnded)) return null;
    Move first = added.isEmpty() ? removed.getFirst() : added.getFirst();
    Address from = first.from();
    Move instead = Run.first(removed, move -> move.from().equals(from));
    String before = instead == null ? null : instead.toId();
    String after = added.isEmpty() ? null : first.toId();
    String place = name(recording, from);
    String sentence;
    if (from.elementId().equals(first.toId()) && first.flowId() == null)
      sentence = "%s has %s iterations.".formatted(place, after == null ? "fewer" : "more");
    else if (after == null) sentence = "From %s, no longer goes to '%s'.".formatted(place, before);
    else if (before == null) sentence = "From %s, also goes to '%s'.".formatted(place, after);
    else sentence = "From %s, goes to '%s' instead of '%s'.".formatted(place, after, before);
    return new Fork(from.processId(), from.elementId(), before, after, sentence);
  }

  /// The moves beyond those that the other trace has, in order.
  private static List<Move> surplus(List<Move> moves, List<Move> others) {
    var counts = new HashMap<Move, Integer>();
    for (Move move : others) counts.merge(withoutFlow(move), 1, Integer::sum);
    var surplus = new ArrayList<Move>();
    for (Move move : moves)
      if (counts.merge(withoutFlow(move), -1, Integer::sum) < 0) surplus.add(move);
    return surplus;
  }

  private static Move withoutFlow(Move move) {
    return new Move(move.from(), move.toId(), null);
  }

  /// Finds an element that completed in one run and was terminated in the other.
  private static @Nullable Fork differentEnd(Recording recording, Trace replayed) {
    var completed = new HashMap<Address, Boolean>();
    for (Step step : recording.trace().steps()) completed.put(step.at(), step.isCompleted());
    for (Step step : replayed.steps().reversed()) {
      if (completed.getOrDefault(step.at(), step.isCompleted()) == step.isCompleted()) continue;
      String sentence =
          (step.isCompleted()
                  ? "%s completes instead of being terminated."
                  : "%s is terminated instead of completing.")
              .formatted(name(recording, step.at()));
      return new Fork(step.at().processId(), step.at().elementId(), null, null, sentence);
    }
    return null;
  }

  private static Comparison stopped(Recording recording, @Nullable Fork fork, Stop stop) {
    Address at = stop.at();
    String place = name(recording, at);
    Fork first = fork != null ? fork : new Fork(at.processId(), at.elementId(), null, null, "");
    String stoppedAtId = first.processId.equals(at.processId()) ? at.elementId() : null;
    String before = fork == null ? "" : fork.sentence + " ";
    return switch (stop) {
      case NewIncident(Trace.Raised incident) -> {
        String text = "%sRaises the incident %s at %s.".formatted(before, incident.type(), place);
        yield new Comparison(
            at(first, Outcome.NEW_INCIDENT, text, stoppedAtId),
            abbreviated(incident.message(), MAX_MESSAGE_CHARS));
      }
      case MissingInput(_, String awaited) -> {
        String text = "%sWaits at %s for %s.".formatted(before, place, awaited);
        yield new Comparison(at(first, Outcome.MISSING_INPUT, text, stoppedAtId), null);
      }
      case Stuck _ -> {
        String text = "%sNever ends: tokens wait at a join in %s.".formatted(before, place);
        yield new Comparison(at(first, Outcome.DIFFERENT_PATH, text, stoppedAtId), null);
      }
    };
  }

  private static Difference at(
      Fork fork, Outcome outcome, String description, @Nullable String stoppedAtId) {
    return new Difference(
        outcome,
        null,
        description,
        fork.processId,
        fork.elementId,
        fork.recordedNextId,
        fork.replayedNextId,
        stoppedAtId,
        null);
  }

  /// Reports the variable whose element started first.
  private static Comparison differentResult(
      Recording recording, Trace replayed, List<String> names) {
    Trace recorded = recording.trace();
    var writers = new HashMap<>(recorded.writers());
    writers.putAll(replayed.writers());
    var positions = new HashMap<Address, Integer>();
    for (Step step : replayed.steps()) positions.put(step.at(), positions.size());
    String name = names.getFirst();
    for (String each : names)
      if (positionOf(each, writers, positions) < positionOf(name, writers, positions)) name = each;
    Address writer = Objects.requireNonNull(writers.get(name));
    String detail =
        "%s: %s instead of %s".formatted(name, shown(replayed, name), shown(recorded, name));
    return new Comparison(
        new Difference(
            Outcome.DIFFERENT_RESULT,
            null,
            "The variable '%s' differs after %s.".formatted(name, name(recording, writer)),
            writer.processId(),
            writer.elementId(),
            null,
            null,
            null,
            name),
        names.size() == 1 ? detail : "%s, and %d more".formatted(detail, names.size() - 1));
  }

  private static int positionOf(
      String name, Map<String, Address> writers, Map<Address, Integer> positions) {
    return positions.getOrDefault(writers.get(name), Integer.MAX_VALUE);
  }

  private static @Nullable String valueOf(Trace trace, String name) {
    JsonObject variables = trace.variables();
    int index = variables.indexOf(name);
    return index < 0 ? null : new String(variables.value(index), UTF_8);
  }

  private static String shown(Trace trace, String name) {
    String value = valueOf(trace, name);
    return value == null ? "no value" : abbreviated(value, MAX_VALUE_CHARS);
  }

  private static String abbreviated(String text, int maxChars) {
    if (text.length() <= maxChars) return text;
    int end = Character.isHighSurrogate(text.charAt(maxChars - 1)) ? maxChars - 1 : maxChars;
    return text.substring(0, end) + "…";
  }

  private static String name(Recording recording, Address at) {
    String processId = at.processId();
    String elementId = at.elementId();
    return processId.equals(recording.processId()) || processId.equals(elementId)
        ? "'%s'".formatted(elementId)
        : "'%s' in '%s'".formatted(elementId, processId);
  }
}
