package io.skep.partition.jobs;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.Outcome;
import io.skep.domain.engine.process.element.ElementEvent.CatchUpEnded;
import io.skep.domain.engine.process.element.ElementEvent.ElementMigrated;
import io.skep.domain.engine.process.incident.IncidentEvent.IncidentResolved;
import io.skep.domain.engine.process.job.JobEvent;
import io.skep.domain.engine.process.job.JobOrigin;
import java.util.LinkedHashSet;
import java.util.List;

/// Finds the jobs that an event may have made available to [JobStreams].
final class AvailableJobs {
  private AvailableJobs() {}

  /// A job that a worker gave back is not offered again at once, because no handler could take it.
  ///
  /// @return the job's key, or 0 if the event is not about one such job
  static long oneOf(Event event) {
    return switch (event) {
      case JobEvent.JobCreated created -> created.key();
      case JobEvent.JobFailed failed -> failed.key();
      case JobEvent.JobTimedOut timedOut -> timedOut.key();
      case JobEvent.JobRecurred recurred -> recurred.key();
      case JobEvent.JobResumed resumed -> resumed.key();
      case IncidentResolved resolved -> resolved.jobKey();
      default -> 0;
    };
  }

  /// The keys of the jobs, if the event is about a list of them.
  ///
  /// @param outcome of the event's turn
  static List<Long> severalOf(Event event, Outcome outcome) {
    return event instanceof CatchUpEnded ended
        ? released(ended, outcome)
        : movedToOtherProcess(event);
  }

  /// The jobs that a catch-up has held, without those that an event of the same turn offers.
  private static List<Long> released(CatchUpEnded ended, Outcome outcome) {
    if (ended.jobKeys().isEmpty()) return List.of();
    var keys = new LinkedHashSet<>(ended.jobKeys());
    for (Event event : outcome.events()) keys.remove(oneOf(event));
    return List.copyOf(keys);
  }

  /// The old process may be paused, or streams may have had no permission for it.
  private static List<Long> movedToOtherProcess(Event event) {
    if (!(event instanceof ElementMigrated migrated)) return List.of();
    String before = migrated.before().definition().bpmnProcessId();
    return before.equals(migrated.place().definition().bpmnProcessId())
        ? List.of()
        : migrated.jobKeys();
  }

  /// Only at every second timeout: workers may share a name, and the one that hangs may be polling.
  static boolean prefersOtherWorker(Event event) {
    return event instanceof JobEvent.JobTimedOut(JobOrigin job) && job.timeouts() % 2 == 1;
  }
}
