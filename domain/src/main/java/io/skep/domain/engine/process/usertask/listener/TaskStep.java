package io.skep.domain.engine.process.usertask.listener;

import io.skep.domain.encoding.Numbered;
import io.skep.domain.engine.process.job.JobKind;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The events in the life cycle of a user task that global listeners can listen to.
public enum TaskStep implements Numbered {
  ALL(1, null),
  CREATING(2, JobKind.CREATING_LISTENER),
  ASSIGNING(3, JobKind.ASSIGNING_LISTENER),
  UPDATING(4, JobKind.UPDATING_LISTENER),
  COMPLETING(5, JobKind.COMPLETING_LISTENER),
  CANCELING(6, JobKind.CANCELING_LISTENER);

  private final int number;
  private final @Nullable JobKind jobKind;

  TaskStep(int number, @Nullable JobKind jobKind) {
    this.number = number;
    this.jobKind = jobKind;
  }

  @Override
  public int number() {
    return number;
  }

  /// Whether listener jobs of this kind belong to this step.
  boolean isToldBy(JobKind kind) {
    return this == ALL || jobKind == kind;
  }

  /// The name that people write, such as `creating`.
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }

  /// Finds a step by its name.
  ///
  /// @param text in any case
  /// @return `null` if there is none of this name
  public static @Nullable TaskStep of(String text) {
    for (TaskStep step : values()) if (step.name().equalsIgnoreCase(text)) return step;
    return null;
  }
}
