package io.skep.analysis.replay;

import static java.util.Objects.requireNonNullElse;

import io.skep.analysis.past.HistoryReader;
import io.skep.analysis.past.Past;
import io.skep.domain.engine.process.queue.Moment;
import io.skep.domain.view.CauseFields;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.value.CauseType;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Puts the recorded commands of a root instance into the order that they would have had without a
/// delay. The history has a queued request where it arrived, but a queued event where it took
/// effect.
final class CauseOrder {
  private CauseOrder() {}

  /// The causes of the commands that have run one request or event.
  private record Group(Moment moment, boolean isDelayed, List<Hit> causes) {
    /// A replay repeats suspensions, and the engine then delays the same events by itself.
    boolean endsSuspension() {
      return CauseFields.TYPE.of(causes.getFirst()) == CauseType.RESUMPTION;
    }
  }

  /// Returns the causes of each request or event.
  ///
  /// @param commands the causes of each command, in the order of the log
  static List<List<Hit>> of(Collection<List<Hit>> commands) {
    var groups = new ArrayList<Group>();
    for (List<Hit> causes : commands) {
      Moment moment = momentOf(causes.getFirst());
      if (moment != null) insert(new Group(moment, true, new ArrayList<>(causes)), groups);
      else
        groups.add(
            new Group(new Moment(timeOf(causes.getFirst()), Long.MIN_VALUE, false), false, causes));
    }
    return groups.stream().map(Group::causes).toList();
  }

  /// A cause passes only those that were delayed too. A timer that a busy partition has triggered
  /// late stays behind the requests that have run meanwhile.
  private static void insert(Group group, List<Group> groups) {
    int at = groups.size();
    for (int i = at - 1; i >= 0; i--) {
      Group other = groups.get(i);
      if (other.moment.equals(group.moment)) {
        other.causes.addAll(group.causes);
        return;
      }
      if (i == 0 || other.endsSuspension() || group.moment.isAfter(other.moment)) break;
      if (other.isDelayed) at = i;
    }
    groups.add(at, group);
  }

  /// Whether an instance was canceled directly after a delayed cause. A cancellation overtakes the
  /// steps that wait, which a replay cannot repeat.
  static boolean wasCanceledWhileDelayed(Past past) {
    List<Hit> causes = past.causes();
    for (int i = 1; i < causes.size(); i++)
      if (CauseFields.TYPE.of(causes.get(i)) == CauseType.CANCELLATION)
        return momentOf(causes.get(i - 1)) != null;
    return false;
  }

  /// When a cause has arrived or occurred, epoch milliseconds.
  static long timeOf(Hit cause) {
    Moment moment = momentOf(cause);
    if (moment != null) return moment.atMs();
    return requireNonNullElse(
        CauseFields.PROCESS_TIME.of(cause), HistoryReader.number(CauseFields.TIMESTAMP, cause));
  }

  /// `null` unless the cause was delayed.
  static @Nullable Moment momentOf(Hit cause) {
    Members details = Members.of(CauseFields.DETAILS.of(cause));
    if (!details.has("occurredDate")) return null;
    return new Moment(
        Instant.parse(details.text("occurredDate")).toEpochMilli(),
        Long.parseLong(details.text("occurredKey")),
        details.flag("isAfterKey"));
  }
}
