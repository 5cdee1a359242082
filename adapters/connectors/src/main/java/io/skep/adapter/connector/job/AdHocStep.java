package io.skep.adapter.connector.job;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.Trees;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.Activity;
import io.skep.domain.engine.process.job.JobResult;
import java.util.ArrayList;
import java.util.List;

/// What the job of an ad-hoc sub-process decides, in addition to its result. It takes effect only
/// if the job completes. A connector that leaves it untouched completes the sub-process. For one
/// thread.
public final class AdHocStep {
  private final ObjectNode variables = Trees.object();
  private final List<Activity> activities = new ArrayList<>();
  private boolean isLast = true;
  private boolean cancelsRemaining;

  /// The local variables to set in the sub-process, for the connector to add to.
  public ObjectNode variables() {
    return variables;
  }

  /// Keeps the sub-process active. The job then has no result, so the result and error expressions
  /// are not evaluated.
  public void keepActive() {
    isLast = false;
  }

  /// Activates an element with these local variables, and keeps the sub-process active.
  public void activate(String elementId, ObjectNode locals) {
    activities.add(new Activity(elementId, Trees.variables(locals)));
    keepActive();
  }

  /// Terminates the elements that were active before this step.
  public void cancelRemaining() {
    cancelsRemaining = true;
  }

  boolean isLast() {
    return isLast;
  }

  /// The size of the activated elements' variables.
  int activationBytes() {
    return activities.stream().mapToInt(activity -> activity.variables().text().length).sum();
  }

  JobResult result() {
    return new JobResult(List.copyOf(activities), isLast, cancelsRemaining);
  }
}
