package io.skep.camunda7.api;

import io.skep.api.model.Job;

/// Distinguishes the application's own jobs from those of external workers and connectors.
public interface ServedJobs {
  /// Returns whether the application's workers run this job when it is available.
  boolean includes(Job job);
}
