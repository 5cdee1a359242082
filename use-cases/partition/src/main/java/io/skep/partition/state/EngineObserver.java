package io.skep.partition.state;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.Outcome;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.model.ElementType;
import io.skep.domain.engine.process.incident.IncidentEvent;
import io.skep.domain.engine.process.instance.InstanceEvent;
import io.skep.domain.engine.process.job.JobEvent;
import io.skep.domain.engine.process.job.JobOrigin;
import io.skep.port.out.PartitionMetrics;
import java.util.ArrayList;
import java.util.List;

/// Looks at what the turns of a partition have done, and counts it.
public final class EngineObserver {
  private final int partitionId;
  private final PartitionMetrics metrics;
  private final List<String> handedOutQueues = new ArrayList<>();

  public EngineObserver(int partitionId, PartitionMetrics metrics) {
    this.partitionId = partitionId;
    this.metrics = metrics;
  }

  public void observe(Outcome outcome) {
    handedOutQueues.clear();
    List<Event> events = outcome.events();
    for (int i = 0; i < events.size(); i++) {
      Event event = events.get(i);
      // Not a switch over patterns, which costs several times as much: every event comes here.
      if (event instanceof ElementEvent.ElementActivated e) element("activated", e.place());
      else if (event instanceof ElementEvent.ElementCompleted e) element("completed", e.place());
      else if (event instanceof ElementEvent.ElementTerminated e) element("terminated", e.place());
      else if (!(event instanceof ElementEvent)) observe(event);
    }
  }

  /// Where the turn may have taken the last job that could be handed out, see [JobOrigin#queue].
  public List<String> handedOutQueues() {
    return handedOutQueues;
  }

  private void observe(Event event) {
    switch (event) {
      case JobEvent job -> observe(job);
      case InstanceEvent.InstanceCreated _ -> metrics.created(partitionId);
      case IncidentEvent.IncidentCreated _ -> metrics.incident(partitionId, "created");
      case IncidentEvent.IncidentResolved _ -> metrics.incident(partitionId, "resolved");
      default -> {}
    }
  }

  private void element(String action, Place place) {
    ElementType type = place.element().type();
    metrics.element(partitionId, action, type.name());
    if (type == ElementType.PROCESS) metrics.instance(partitionId, action);
  }

  private void observe(JobEvent event) {
    String action =
        switch (event) {
          case JobEvent.JobCreated _ -> "created";
          case JobEvent.JobActivated _ -> "activated";
          case JobEvent.JobCompleted _ -> "completed";
          case JobEvent.JobCanceled _ -> "canceled";
          case JobEvent.JobFailed _ -> "failed";
          case JobEvent.JobTimedOut _ -> "timed_out";
          case JobEvent.JobRecurred _ -> "recurred_after_backoff";
          case JobEvent.JobYielded _ -> "yielded";
          case JobEvent.JobErrorThrown _ -> "error_thrown";
          case JobEvent.JobRetriesUpdated _ -> "retries_updated";
          case JobEvent.JobTimeoutUpdated _ -> "timeout_updated";
          case JobEvent.JobPriorityUpdated _ -> "priority_updated";
          case JobEvent.JobAssigned _ -> "assigned";
          case JobEvent.JobBlocked _ -> "blocked";
          case JobEvent.JobSuspended _ -> "suspended";
          case JobEvent.JobResumed _ -> "resumed";
        };
    metrics.job(partitionId, action, event.origin().type());
    if (event instanceof JobEvent.JobCreated) return;
    handedOut(event.origin().queue());
    // Its first lease has taken it from there.
    if (event instanceof JobEvent.JobActivated && event.origin().isLeased())
      handedOut(event.origin().plainQueue());
  }

  private void handedOut(String queue) {
    if (!handedOutQueues.contains(queue)) handedOutQueues.add(queue);
  }
}
