package io.skep.domain.engine.process.job.type;

import io.skep.domain.engine.Event;

/// Changes of job type settings and process pauses. The key is that of the change on partition 1,
/// and -1 on the other partitions.
public sealed interface JobTypeEvent extends Event {

  /// A type has this setting from now on, which may be [JobTypeSetting#isNone].
  record JobTypeChanged(long key, JobTypeSetting setting) implements JobTypeEvent {}

  /// The jobs of a process are paused from now on, or no longer.
  record ProcessPauseChanged(long key, PausedProcess process, boolean isPaused)
      implements JobTypeEvent {}
}
