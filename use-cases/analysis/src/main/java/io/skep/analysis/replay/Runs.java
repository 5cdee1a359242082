package io.skep.analysis.replay;

import static io.skep.analysis.past.HistoryReader.number;

import io.skep.analysis.past.HistoryReader;
import io.skep.analysis.past.NotReplayable;
import io.skep.analysis.replay.Input.OfMessage;
import io.skep.analysis.replay.Playback.Result;
import io.skep.analysis.scenario.Scenario.Environment;
import io.skep.domain.view.Entity;
import io.skep.domain.view.MessageFields;
import io.skep.domain.view.field.Hit;
import io.skep.port.in.query.InstanceReplays.Answer;
import io.skep.port.in.query.InstanceReplays.Awaited;
import io.skep.port.in.query.InstanceReplays.Obstacle;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The two runs of an instance that a replay compares.
///
/// @param before in the default versions
/// @param after in the changed files
/// @param unrecorded the inputs that either run has needed, and that the history lacks
record Runs(Result before, Result after, Set<Answers.Use> unrecorded) {
  /// A message that arrived later than this after its element started was not waiting in a buffer.
  private static final long MAX_TRANSIT_MS = 10_000;

  /// The models of one instance.
  record Models(ModelSet original, ModelSet defaults, ModelSet changed) {}

  /// Throws what [Playback#of] throws.
  static Runs of(
      Recording recording,
      Models models,
      Environment stubs,
      Map<Awaited, Answer> answers,
      HistoryReader history,
      Allowance allowance) {
    Allowance first = allowance.part();
    boolean isRecorded = models.defaults.hasSameModels(models.original);
    Runs runs = play(recording, isRecorded, models, stubs, answers, first);
    if (!runs.hasNewOverdueTimer(recording)) return runs;
    // Such a timer competes with buffered messages by the times of their publication.
    Map<Long, Long> publications = publicationsOf(recording, history);
    if (publications.isEmpty()) return runs;
    first.close();
    Recording early = recording.with(recording.inputs().withEarlyMessages(publications));
    return play(early, false, models, stubs, answers, allowance);
  }

  /// @param isRecorded whether the recording already is the run in the default versions
  private static Runs play(
      Recording recording,
      boolean isRecorded,
      Models models,
      Environment stubs,
      Map<Awaited, Answer> given,
      Allowance allowance) {
    Answers ofDefaults = Answers.forDefaults(given);
    Result before =
        isRecorded
            ? new Result(recording.trace(), null)
            : Playback.of(recording, models.defaults, stubs, ofDefaults, allowance);
    Answers ofChanges = Answers.forChanges(given, ofDefaults.uses());
    Result after = Playback.of(recording, models.changed, stubs, ofChanges, allowance);
    var uses = new LinkedHashSet<>(ofDefaults.uses());
    uses.addAll(ofChanges.uses());
    return new Runs(before, after, uses);
  }

  private boolean hasNewOverdueTimer(Recording recording) {
    var known = recording.trace().createdOverdue();
    return !known.containsAll(before.trace().createdOverdue())
        || !known.containsAll(after.trace().createdOverdue());
  }

  /// The causes have the time of a message only if it competed with another event.
  ///
  /// @throws NotReplayable if a message may have been buffered, and the history no longer has it
  private static Map<Long, Long> publicationsOf(Recording recording, HistoryReader history) {
    Map<Long, Long> times = recording.inputs().knownPublications();
    var unknown = new HashMap<Long, Input>();
    for (Input input : recording.inputs().all())
      if (input.target() instanceof OfMessage message && !times.containsKey(message.key()))
        unknown.put(message.key(), input);
    if (unknown.isEmpty()) return times;
    for (Hit message :
        history.first(
            Entity.MESSAGE,
            MessageFields.MESSAGE_KEY.in(List.copyOf(unknown.keySet())),
            HistoryReader.MAX_ITEMS)) {
      times.put(message.id(), number(MessageFields.PUBLISH_DATE, message));
      unknown.remove(message.id());
    }
    for (Input input : unknown.values()) {
      Trace.Step receiver = recording.trace().steps().get(input.at());
      if (receiver != null && input.atMs() - receiver.startMs() < MAX_TRANSIT_MS)
        throw new NotReplayable(
            Obstacle.INCOMPLETE_HISTORY,
            "A timer is overdue when it starts, and may compete with a buffered message. The history no longer has that message, or you may not read it.");
    }
    return times;
  }
}
