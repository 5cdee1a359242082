package io.skep.analysis.replay;

import static java.util.Objects.requireNonNull;

import io.skep.analysis.replay.Playback.Result;
import io.skep.analysis.replay.Trace.Move;
import io.skep.analysis.replay.Trace.Step;
import io.skep.port.in.query.InstanceReplays.Difference;
import io.skep.port.in.query.InstanceReplays.Outcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Where the paths of two runs part.
///
/// Paths are compared by where the tokens went from each element instance. The order of parallel
/// branches and the IDs of sequence flows do not count.
final class PathDifferences {
  private record ElementId(String processId, String id) {}

  private final ElementLabels labels;
  private final Result before;
  private final Result after;
  private final Set<Address> forked = new HashSet<>();

  /// The places at which an element of both runs leads elsewhere, each once and in order.
  final List<Finding> forks;

  PathDifferences(ElementLabels labels, Result before, Result after) {
    this.labels = labels;
    this.before = before;
    this.after = after;
    forks = findForks().stream().distinct().toList();
  }

  private List<Finding> findForks() {
    var removed = new LinkedHashMap<Address, ArrayDeque<Move>>();
    for (Move move : surplus(before.trace().moves(), after.trace().moves()))
      removed.computeIfAbsent(move.from(), _ -> new ArrayDeque<>()).add(move);
    var found = new ArrayList<Finding>();
    for (Move move : surplus(after.trace().moves(), before.trace().moves())) {
      ArrayDeque<Move> others = removed.get(move.from());
      Move instead = others == null ? null : others.poll();
      if (instead != null || before.isFinal(move.from()))
        found.add(fork(move, instead == null ? null : instead.toId(), move.toId()));
    }
    for (ArrayDeque<Move> moves : removed.values())
      for (Move move : moves)
        if (after.isFinal(move.from())) found.add(fork(move, move.toId(), null));
    return found;
  }

  private Finding fork(Move move, @Nullable String oldId, @Nullable String newId) {
    Address from = move.from();
    forked.add(from);
    String place = labels.of(from);
    if (from.elementId().equals(move.toId()) && move.flowId() == null) {
      String amount = newId == null ? "fewer" : "more";
      String sentence = "%s has %s iterations.".formatted(place, amount);
      return finding(from, amount + "-iterations", sentence, oldId, newId);
    }
    if (newId == null) {
      String sentence =
          "From %s, no longer goes to '%s'."
              .formatted(place, labels.plain(from.processId(), requireNonNull(oldId)));
      return finding(from, "not-to/" + oldId, sentence, oldId, null);
    }
    String next = labels.plain(from.processId(), newId);
    if (oldId == null) {
      String sentence = "From %s, also goes to '%s'.".formatted(place, next);
      return finding(from, "also-to/" + newId, sentence, null, newId);
    }
    String sentence =
        "From %s, goes to '%s' instead of '%s'."
            .formatted(place, next, labels.plain(from.processId(), oldId));
    return finding(from, "to/%s/instead-of/%s".formatted(newId, oldId), sentence, oldId, newId);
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

  /// The elements that completed in one run and were terminated in the other, the latest first. A
  /// fork at the same element already says that.
  List<Finding> ends() {
    var found = new ArrayList<Finding>();
    for (Step step : List.copyOf(after.trace().steps().values()).reversed()) {
      Address at = step.at();
      Step other = before.trace().steps().getOrDefault(at, step);
      if (other.isCompleted() == step.isCompleted() || forked.contains(at)) continue;
      if (!other.hasEnded() || !step.hasEnded()) continue;
      found.add(
          step.isCompleted()
              ? finding(at, "completes", "%s completes instead of being terminated.")
              : finding(at, "is-terminated", "%s is terminated instead of completing."));
    }
    return found;
  }

  /// The elements that the same tokens have started more or less often, such as a join.
  List<Finding> counts() {
    Map<ElementId, Integer> tokens = new HashMap<>();
    Map<ElementId, Integer> starts = new HashMap<>();
    count(after.trace(), 1, tokens, starts);
    count(before.trace(), -1, tokens, starts);
    return unshared()
        .filter(at -> !at.elementId().equals(at.processId()))
        .filter(
            at -> tokens.getOrDefault(idOf(at), 0) == 0 && starts.getOrDefault(idOf(at), 0) != 0)
        .map(this::otherCount)
        .toList();
  }

  private static void count(
      Trace trace, int sign, Map<ElementId, Integer> tokens, Map<ElementId, Integer> starts) {
    for (Move move : trace.moves())
      tokens.merge(new ElementId(move.from().processId(), move.toId()), sign, Integer::sum);
    for (Address at : trace.steps().keySet()) starts.merge(idOf(at), sign, Integer::sum);
  }

  private static ElementId idOf(Address at) {
    return new ElementId(at.processId(), at.elementId());
  }

  /// For runs without any other difference: the first element instance that only one of them has.
  List<Finding> rest() {
    return unshared().limit(1).map(this::otherCount).toList();
  }

  /// Empty if a run has stopped, because it might yet have started them.
  private Stream<Address> unshared() {
    if (before.stop() != null || after.stop() != null) return Stream.empty();
    Set<Address> old = before.trace().steps().keySet();
    Set<Address> now = after.trace().steps().keySet();
    return Stream.concat(now.stream(), old.stream())
        .filter(at -> old.contains(at) != now.contains(at));
  }

  private Finding otherCount(Address at) {
    return after.trace().steps().containsKey(at)
        ? finding(at, "runs-more-often", "%s runs more often.")
        : finding(at, "runs-less-often", "%s runs less often.");
  }

  private Finding finding(Address at, String what, String format) {
    return finding(at, what, format.formatted(labels.of(at)), null, null);
  }

  static Finding finding(
      Address at, String what, String sentence, @Nullable String oldId, @Nullable String newId) {
    return new Finding(
        Finding.idOf(at, what),
        new Difference(
            Outcome.DIFFERENT_PATH,
            null,
            sentence,
            at.processId(),
            at.elementId(),
            oldId,
            newId,
            null,
            null,
            List.of()),
        null);
  }
}
