package io.skep.analysis.replay;

import io.skep.analysis.past.NotReplayable;
import io.skep.analysis.replay.Playback.Stop;
import io.skep.analysis.replay.Trace.Move;
import io.skep.analysis.replay.Trace.Step;
import io.skep.domain.access.MaskedVariables;
import io.skep.port.in.query.InstanceReplays.Difference;
import io.skep.port.in.query.InstanceReplays.Obstacle;
import io.skep.port.in.query.InstanceReplays.Outcome;
import io.skep.port.in.query.InstanceReplays.UnusedModel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// How a replay differs from its recording.
///
/// Paths are compared by where the tokens went from each element instance. The order of parallel
/// branches and the IDs of sequence flows do not count.
///
/// @param detail what applies to this instance only
record Comparison(Difference difference, @Nullable String detail) {
  private static final int MAX_FORKS = 3;
  private static final int MAX_MESSAGE_CHARS = 500;

  /// Where two paths part.
  private record Fork(
      String processId,
      String elementId,
      @Nullable String recordedNextId,
      @Nullable String replayedNextId,
      String sentence) {
    Fork(Address at, @Nullable String before, @Nullable String after, String sentence) {
      this(at.processId(), at.elementId(), before, after, sentence);
    }
  }

  static Comparison of(String processId, NotReplayable reason) {
    return plain(Outcome.NOT_REPLAYABLE, reason.obstacle(), processId, reason.description());
  }

  /// Marks the same outcome of an instance that has not tested the change.
  Comparison withoutChange() {
    if (difference.outcome() != Outcome.SAME) return this;
    String text = "Uses no process or decision of the files, so the change was not tested.";
    return plain(Outcome.SAME, Obstacle.CHANGE_NOT_REACHED, difference.processId(), text);
  }

  /// Marks the same outcome of an instance beside models that replace nothing.
  Comparison withUnused(List<ChangedFiles> parts) {
    if (difference.outcome() != Outcome.SAME) return this;
    String text =
        "Not tested: %s. Nothing with the same ID is deployed, and these instances do not call it. Check the ID."
            .formatted(String.join("; ", parts.stream().map(ChangedFiles::describe).toList()));
    List<UnusedModel> models = parts.stream().flatMap(ChangedFiles::asUnused).toList();
    return new Comparison(
        new Difference(
            Outcome.SAME,
            Obstacle.UNUSED_FILE,
            text,
            difference.processId(),
            null,
            null,
            null,
            null,
            null,
            models),
        null);
  }

  private static Comparison plain(
      Outcome outcome, @Nullable Obstacle obstacle, String processId, String description) {
    return new Comparison(
        new Difference(
            outcome, obstacle, description, processId, null, null, null, null, null, List.of()),
        null);
  }

  /// @param hasStubs whether workers or mocks were given. New elements are expected then, so the
  ///   description continues with what differs behind them
  static Comparison of(
      Recording recording, Playback.Result replay, boolean hasStubs, MaskedVariables masked) {
    Trace replayed = replay.trace();
    List<Fork> forks =
        forksOf(recording, replayed, replay.stop() == null, hasStubs ? MAX_FORKS : 1);
    var values = new ValueDifferences(recording, replayed, replay.stop() == null, masked);
    if (replay.stop() != null) return stopped(recording, forks, replay.stop(), values.detail());
    if (forks.isEmpty()) forks = Stream.ofNullable(differentEnd(recording, replayed)).toList();
    if (forks.isEmpty() && values.isEmpty()) forks = differentCount(recording, replayed);
    if (!forks.isEmpty()) {
      String text = sentences(forks) + (hasStubs ? behind(recording, replayed, forks, values) : "");
      return new Comparison(
          at(forks.getFirst(), Outcome.DIFFERENT_PATH, text.strip(), null), values.detail());
    }
    if (!values.isEmpty()) return new Comparison(values.first(), values.detail());
    String same = "Same path, variables, jobs, tasks, events and timers.";
    return plain(Outcome.SAME, null, recording.processId(), same);
  }

  private static String sentences(List<Fork> forks) {
    return forks.stream().map(fork -> fork.sentence + " ").collect(Collectors.joining());
  }

  private static String behind(
      Recording recording, Trace replayed, List<Fork> forks, ValueDifferences values) {
    Address lost =
        Run.first(
            List.copyOf(recording.trace().steps().keySet()),
            at -> !replayed.steps().containsKey(at));
    String text = lost == null ? "" : "No longer reaches %s. ".formatted(name(recording, lost));
    if (!values.isEmpty()) return text + values.first().description();
    return lost == null && forks.size() < MAX_FORKS && differentEnd(recording, replayed) == null
        ? "Nothing else differs."
        : text;
  }

  /// The first places at which a recorded element leads elsewhere.
  ///
  /// @param hasEnded whether the replay has ended; otherwise, it may yet make the missing moves
  private static List<Fork> forksOf(
      Recording recording, Trace replayed, boolean hasEnded, int limit) {
    List<Move> added = surplus(replayed.moves(), recording.trace().moves());
    List<Move> removed = surplus(recording.trace().moves(), replayed.moves());
    if (added.isEmpty())
      return removed.isEmpty() || !hasEnded
          ? List.of()
          : List.of(forkAt(recording, removed.getFirst(), null, removed));
    return added.stream()
        .filter(move -> recording.trace().steps().containsKey(move.from()))
        .map(move -> forkAt(recording, move, move.toId(), removed))
        .distinct()
        .limit(limit)
        .toList();
  }

  private static Fork forkAt(
      Recording recording, Move first, @Nullable String after, List<Move> removed) {
    Address from = first.from();
    Move instead = Run.first(removed, move -> move.from().equals(from));
    String before = instead == null ? null : instead.toId();

    String place = name(recording, from);
    String sentence;
    if (from.elementId().equals(first.toId()) && first.flowId() == null)
      sentence = "%s has %s iterations.".formatted(place, after == null ? "fewer" : "more");
    else if (after == null) sentence = "From %s, no longer goes to '%s'.".formatted(place, before);
    else if (before == null) sentence = "From %s, also goes to '%s'.".formatted(place, after);
    else sentence = "From %s, goes to '%s' instead of '%s'.".formatted(place, after, before);
    return new Fork(from, before, after, sentence);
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
    for (Step step : List.copyOf(replayed.steps().values()).reversed()) {
      if (recording.trace().steps().getOrDefault(step.at(), step).isCompleted()
          == step.isCompleted()) continue;
      String sentence =
          (step.isCompleted()
                  ? "%s completes instead of being terminated."
                  : "%s is terminated instead of completing.")
              .formatted(name(recording, step.at()));
      return new Fork(step.at(), null, null, sentence);
    }
    return null;
  }

  /// Finds an element that the same tokens have started more or less often, such as a join.
  private static List<Fork> differentCount(Recording recording, Trace replayed) {
    Set<Address> before = recording.trace().steps().keySet();
    Set<Address> after = replayed.steps().keySet();
    return Stream.concat(after.stream(), before.stream())
        .filter(at -> before.contains(at) != after.contains(at))
        .limit(1)
        .map(
            at ->
                new Fork(
                    at,
                    null,
                    null,
                    "%s runs %s often."
                        .formatted(name(recording, at), after.contains(at) ? "more" : "less")))
        .toList();
  }

  private static Comparison stopped(
      Recording recording, List<Fork> forks, Stop stop, @Nullable String detail) {
    Address at = stop.at();
    Fork first = forks.isEmpty() ? new Fork(at, null, null, "") : forks.getFirst();
    String stoppedAtId = first.processId.equals(at.processId()) ? at.elementId() : null;
    String text = sentences(forks) + stop.sentence().formatted(name(recording, at));
    return new Comparison(
        at(first, stop.outcome(), text, stoppedAtId),
        stop.message() == null ? detail : abbreviated(stop.message(), MAX_MESSAGE_CHARS));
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
        null,
        List.of());
  }

  static String abbreviated(String text, int maxChars) {
    if (text.length() <= maxChars) return text;
    int end = Character.isHighSurrogate(text.charAt(maxChars - 1)) ? maxChars - 1 : maxChars;
    return text.substring(0, end) + "…";
  }

  static String name(Recording recording, Address at) {
    String processId = at.processId();
    String elementId = at.elementId();
    return processId.equals(recording.processId()) || processId.equals(elementId)
        ? "'%s'".formatted(elementId)
        : "'%s' in '%s'".formatted(elementId, processId);
  }
}
