package io.skep.domain.engine.process.job;

import org.jspecify.annotations.Nullable;

/// A cursor over the jobs of one type and tenant that an activation request may get.
public interface JobSource {
  /// The next job, `null` if none is available now.
  @Nullable Job peek();

  /// Advances past the job of the last [#peek], which was activated or got an incident.
  void pass(Job job);

  /// Called when the request takes no more jobs.
  default void close() {}
}
