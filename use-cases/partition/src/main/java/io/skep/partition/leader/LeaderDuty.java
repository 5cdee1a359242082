package io.skep.partition.leader;

import io.skep.domain.engine.Engine;

/// Work that a replica does only while it leads. [Leadership] starts and stops all duties.
public interface LeaderDuty {
  /// Called with the engine's lock held, before the new leader accepts commands.
  default void prepare(Engine engine) {}

  /// Called with the engine's lock held, once the new leader can propose commands.
  default void start(Engine engine) {}

  /// Called when the replica is not the leader, and already refuses commands. May be called
  /// repeatedly, without a preceding start, and without the engine's lock.
  default void stop() {}
}
