package io.skep.domain.engine.process.queue;

/// A request that can wait among the causes of a process instance, and may end any of its elements
/// and called instances.
public interface InstanceChange {
  /// The instance that it changes.
  long processInstanceKey();
}
