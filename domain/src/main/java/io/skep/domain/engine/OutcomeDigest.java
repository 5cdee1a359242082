package io.skep.domain.engine;

import io.skep.domain.engine.process.deployment.DeploymentEvent.ProcessDeployed;
import io.skep.domain.engine.process.element.ElementEvent.ElementActivating;
import io.skep.domain.engine.process.incident.IncidentEvent.IncidentCreated;
import io.skep.domain.engine.process.job.JobEvent.JobCreated;
import io.skep.domain.engine.process.job.JobEvent.JobFailed;
import io.skep.domain.engine.process.message.ProcessSubscriptionEvent.SubscriptionOpening;
import io.skep.domain.engine.process.timer.StartTimerEvent.StartTimerCreated;
import io.skep.domain.engine.process.timer.TimerEvent.TimerCreated;
import io.skep.domain.engine.process.variable.VariableEvent.Assignment;
import io.skep.domain.engine.process.variable.VariableEvent.VariableCreated;
import io.skep.domain.engine.process.variable.VariableEvent.VariableUpdated;
import java.util.List;
import java.util.zip.CRC32C;

/// Tells whether commands had the same effect elsewhere or at another time: a digest of how many
/// events there were, and of what in them came of expressions, calendars and models. Texts for
/// people are left out.
///
/// Allocates nothing, and looks at few events: every command pays for it. Not safe for use by
/// several threads.
public final class OutcomeDigest {
  /// Digests of different versions are not compared. To be raised, up to 14 and then from 1 again,
  /// by whoever changes what [#add] looks at, or has commands of an unchanged logic version lead to
  /// other events: kept logs would not be run again otherwise.
  public static final int VERSION = 4;

  private final CRC32C checksum = new CRC32C();
  private long digest;

  /// Takes in what has happened in one turn or more.
  ///
  /// @param position of the last record
  public void add(List<Event> events, long position) {
    long sum = 31 * digest + position;
    for (int i = 0; i < events.size(); i++) {
      Event event = events.get(i);
      // Comparing classes takes a fraction of what a switch over patterns does.
      Class<?> type = event.getClass();
      if (type == ElementActivating.class) {
        sum = 31 * sum + ((ElementActivating) event).place().element().id().hashCode();
      } else if (type == VariableCreated.class || type == VariableUpdated.class) {
        sum = 31 * sum + value((Assignment) event);
      } else if (type == JobCreated.class) {
        var created = (JobCreated) event;
        sum = 31 * (31 * sum + created.origin().type().hashCode()) + created.retries();
      } else if (type == TimerCreated.class) {
        sum = 31 * sum + ((TimerCreated) event).start().dueAtMs();
      } else if (type == SubscriptionOpening.class) {
        sum = 31 * sum + ((SubscriptionOpening) event).start().correlationKey().hashCode();
      } else if (type == IncidentCreated.class) {
        sum = 31 * sum + ((IncidentCreated) event).type().name().hashCode();
      } else if (type == ProcessDeployed.class) {
        sum = 31 * sum + ((ProcessDeployed) event).definition().version();
      } else if (type == JobFailed.class) {
        // Only under a retry policy, so that entries of earlier logic keep their digests.
        var failed = (JobFailed) event;
        if (failed.origin().failures() > 0) sum = 31 * sum + failed.againAtMs();
      } else if (type == StartTimerCreated.class) {
        sum = 31 * sum + ((StartTimerCreated) event).timer().start().dueAtMs();
      }
    }
    digest = sum;
  }

  private long value(Assignment variable) {
    long value = variable.document().digest(variable.member(), checksum);
    return 31 * value + variable.document().name(variable.member()).hashCode();
  }

  /// The digest of all that was added since the last call.
  public long take() {
    // The lower bits of a sum by 31 depend on few of the events' bits.
    long mixed = (digest ^ digest >>> 32) * 0x9e3779b97f4a7c15L;
    digest = 0;
    return mixed ^ mixed >>> 29;
  }
}
