package io.skep.analysis.past;

import io.skep.port.in.query.InstanceReplays.Obstacle;
import java.util.Collection;
import java.util.Locale;
import java.util.TreeSet;

/// Ends the work on one instance. Its message is a sentence for the user, and has no values or
/// keys, so that it can describe a group of instances.
public final class NotReplayable extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final Obstacle obstacle;

  public NotReplayable(Obstacle obstacle, String message) {
    super(message, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
    this.obstacle = obstacle;
  }

  /// An expression reads at least one of these masked variables.
  public static NotReplayable masked(Collection<String> names) {
    return new NotReplayable(
        Obstacle.MASKED,
        "An expression reads the masked variable '%s', which needs the permission to reveal personal data."
            .formatted(new TreeSet<>(names).first()));
  }

  /// The memory of the request is used up.
  public static NotReplayable tooLarge() {
    return new NotReplayable(
        Obstacle.TOO_LARGE,
        "The instance needs more memory than a replay may use. Increase SKEP_MEMORY.");
  }

  /// A fixed limit is reached.
  ///
  /// @param unit such as "seconds"
  public static NotReplayable exceeds(long limit, String unit) {
    return new NotReplayable(
        Obstacle.TOO_LARGE,
        String.format(Locale.ROOT, "The instance exceeds the limit of %,d %s.", limit, unit));
  }

  public Obstacle obstacle() {
    return obstacle;
  }

  public String description() {
    return String.valueOf(getMessage());
  }
}
