package io.skep.analysis.replay;

import io.skep.analysis.past.NotReplayable;
import io.skep.analysis.replay.Playback.Result;
import io.skep.analysis.replay.Playback.Stop;
import io.skep.domain.access.MaskedVariables;
import io.skep.port.in.query.InstanceReplays.Difference;
import io.skep.port.in.query.InstanceReplays.Obstacle;
import io.skep.port.in.query.InstanceReplays.Outcome;
import io.skep.port.in.query.InstanceReplays.UnusedModel;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// How the run of an instance in the changed files differs from its run in the default versions.
///
/// @param difference the first one, which decides the instance's outcome
/// @param detail what applies to this instance only
/// @param findings all differences, each once
record Comparison(Difference difference, @Nullable String detail, List<Finding> findings) {
  private static final int MAX_FORKS = 3;
  private static final int MAX_MESSAGE_CHARS = 500;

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
  Comparison withUnused(List<UnusedModel> models) {
    if (difference.outcome() != Outcome.SAME || difference.obstacle() != null) return this;
    String text =
        "Not tested: %s. Nothing with the same ID is deployed, and these instances do not call it. Check the ID."
            .formatted(
                models.stream()
                    .map(model -> "'%s' in %s".formatted(model.id(), model.fileName()))
                    .collect(Collectors.joining("; ")));
    return plain(Outcome.SAME, Obstacle.UNUSED_FILE, difference.processId(), text, models);
  }

  private static Comparison plain(
      Outcome outcome, @Nullable Obstacle obstacle, String processId, String description) {
    return plain(outcome, obstacle, processId, description, List.of());
  }

  private static Comparison plain(
      Outcome outcome,
      @Nullable Obstacle obstacle,
      String processId,
      String description,
      List<UnusedModel> unused) {
    return new Comparison(
        new Difference(
            outcome, obstacle, description, processId, null, null, null, null, null, unused),
        null,
        List.of());
  }

  /// @param settings the differences in the forms and webhooks that both runs have reached
  /// @param hasStubs whether workers, mocks or answers were given. New elements are expected then,
  ///   so the description continues with what differs behind them
  static Comparison of(
      ElementLabels labels,
      Result before,
      Result after,
      List<Finding> settings,
      boolean hasStubs,
      MaskedVariables masked) {
    Stop stop = after.stop();
    if (stop != null && stop.isLike(before.stop())) {
      var ended = new Result(after.trace(), null);
      Comparison found =
          of(labels, new Result(before.trace(), null), ended, settings, hasStubs, masked);
      if (!found.findings.isEmpty()) return found;
      String text = "No difference until the default version stops too: " + sentence(labels, stop);
      return plain(Outcome.SAME, Obstacle.PARTLY_COMPARED, labels.rootId(), text);
    }

    var paths = new PathDifferences(labels, before, after);
    var valueDifferences = new ValueDifferences(labels, before, after, masked);
    var values = new ArrayList<>(valueDifferences.all());
    String detail = valueDifferences.detail();
    if (detail == null && !settings.isEmpty()) detail = settings.getFirst().detail();
    values.addAll(settings);
    List<Finding> ends = paths.ends();
    var ways = new ArrayList<>(paths.forks);
    ways.addAll(ends);
    Stop former = before.stop();
    if (former != null && hasPassed(after, former, ways.isEmpty()))
      ways.add(passed(labels, former));
    ways.addAll(paths.counts());
    if (ways.isEmpty() && values.isEmpty()) ways.addAll(paths.rest());

    var all = new ArrayList<>(ways);
    all.addAll(values);
    List<Finding> forks = paths.forks.stream().limit(hasStubs ? MAX_FORKS : 1).toList();
    if (stop != null) {
      String message =
          stop.message() == null ? null : abbreviated(stop.message(), MAX_MESSAGE_CHARS);
      Difference alone = stopped(labels, List.of(), stop);
      all.add(new Finding(Finding.idOf(stop.at(), stop.id()), alone, message));
      return new Comparison(
          stopped(labels, forks, stop), message == null ? detail : message, distinct(all));
    }
    if (all.isEmpty())
      return plain(
          Outcome.SAME,
          null,
          labels.rootId(),
          "Same path, variables, jobs, tasks, events and timers.");
    if (ways.isEmpty())
      return new Comparison(values.getFirst().difference(), detail, distinct(all));
    if (forks.isEmpty()) forks = List.of(ways.getFirst());
    String text = sentences(forks);
    if (hasStubs) text += behind(labels, before, after, values, ways.size() == forks.size());
    Difference first = forks.getFirst().difference();
    return new Comparison(
        with(first, Outcome.DIFFERENT_PATH, text.strip(), null), detail, distinct(all));
  }

  private static List<Finding> distinct(List<Finding> all) {
    var ids = new HashSet<String>();
    return all.stream().filter(each -> ids.add(each.id())).toList();
  }

  /// Whether a run has got past the place at which the other one stopped.
  private static boolean hasPassed(Result run, Stop stop, boolean isOnSamePath) {
    return run.isFinal(stop.at()) || (run.stop() == null && isOnSamePath);
  }

  private static Finding passed(ElementLabels labels, Stop stop) {
    String text = "Continues where the default version stops: " + sentence(labels, stop);
    return PathDifferences.finding(stop.at(), "continues", text, null, null);
  }

  private static String sentences(List<Finding> forks) {
    return forks.stream().map(fork -> fork.description() + " ").collect(Collectors.joining());
  }

  private static String sentence(ElementLabels labels, Stop stop) {
    return stop.sentence().formatted(labels.of(stop.at()));
  }

  /// @param hasNamedAllPaths whether the description so far has all differences in the path
  private static String behind(
      ElementLabels labels,
      Result before,
      Result after,
      List<Finding> values,
      boolean hasNamedAllPaths) {
    Address lost =
        Run.first(
            List.copyOf(before.trace().steps().keySet()),
            at -> !after.trace().steps().containsKey(at));
    String text = lost == null ? "" : "No longer reaches %s. ".formatted(labels.of(lost));
    if (!values.isEmpty()) return text + values.getFirst().description();
    return lost == null && hasNamedAllPaths ? "Nothing else differs." : text;
  }

  private static Difference stopped(ElementLabels labels, List<Finding> forks, Stop stop) {
    Address at = stop.at();
    Difference first =
        (forks.isEmpty() ? PathDifferences.finding(at, "", "", null, null) : forks.getFirst())
            .difference();
    String stoppedAtId = first.processId().equals(at.processId()) ? at.elementId() : null;
    return with(first, stop.outcome(), sentences(forks) + sentence(labels, stop), stoppedAtId);
  }

  private static Difference with(
      Difference fork, Outcome outcome, String description, @Nullable String stoppedAtId) {
    return new Difference(
        outcome,
        null,
        description,
        fork.processId(),
        fork.elementId(),
        fork.recordedNextId(),
        fork.replayedNextId(),
        stoppedAtId,
        null,
        List.of());
  }

  static String abbreviated(String text, int maxChars) {
    if (text.length() <= maxChars) return text;
    int end = Character.isHighSurrogate(text.charAt(maxChars - 1)) ? maxChars - 1 : maxChars;
    return text.substring(0, end) + "…";
  }
}
