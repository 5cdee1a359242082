package io.skep.bootstrap.replay;

import io.skep.bootstrap.replay.recorder.RecordedLog;
import io.skep.domain.engine.Feature;
import io.skep.domain.engine.Replayed;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/// Finds the earlier branches that no recorded log needs. It changes constants, so it must run in a
/// class loader of its own.
public final class BranchSearch implements UnaryOperator<Set<String>> {
  /// In the order of their scenarios, which is about that of the constants.
  private final List<RecordedLog> logs = new ArrayList<>();

  /// The place of the log that failed last. The next search spreads from there.
  private int cursor;

  /// Reads the logs of all releases.
  public BranchSearch() {
    for (String release : Replay.RELEASES.reversed()) logs.addAll(Replay.logsOf(release));
    List<String> titles = logs.stream().map(RecordedLog::title).distinct().toList();
    // The many logs with a single deployment would only slow the search down.
    logs.removeIf(log -> log.entries().size() == 1);
    logs.sort(Comparator.comparingInt(log -> titles.indexOf(log.title())));
  }

  /// Returns the constants that can be switched to today's behavior without a log failing, and the
  /// skipped names that are no constants.
  @Override
  public Set<String> apply(Set<String> skipped) {
    var found = new TreeSet<>(skipped);
    for (Replayed branch : Replayed.values())
      if (!found.remove(branch.name()) && !isNeeded(branch, "replacedInLogic"))
        found.add(branch.name());
    for (Feature branch : Feature.values())
      if (!found.remove(branch.name()) && !isNeeded(branch, "sinceLogic")) found.add(branch.name());
    return found;
  }

  /// @param field has the first logic version with today's behavior
  private boolean isNeeded(Enum<?> branch, String field) {
    try {
      Field sinceLogic = branch.getDeclaringClass().getDeclaredField(field);
      sinceLogic.setAccessible(true);
      int original = sinceLogic.getInt(branch);
      sinceLogic.setInt(branch, 1);
      RecordedLog failed = firstFailure(original);
      sinceLogic.setInt(branch, original);
      IO.println(branch + ": " + (failed == null ? "no log" : failed.title()));
      return failed != null && new Replay().differenceIn(failed).isEmpty();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  private RecordedLog firstFailure(int sinceLogic) {
    // The model readers have branches too, so no file may be remembered from before.
    var replay = new Replay();
    for (int i = 0; i < logs.size(); i++) {
      int at = Math.floorMod(cursor + (i % 2 == 0 ? i / 2 : -(i + 1) / 2), logs.size());
      if (replay.logicVersionOf(logs.get(at)) >= sinceLogic) continue;
      if (replay.differenceIn(logs.get(at)).isEmpty()) continue;
      cursor = at;
      return logs.get(at);
    }
    return null;
  }
}
