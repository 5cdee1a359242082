package io.skep.mover.source;

/// Changes a source. It is used only if the user has asked for that, and never in a dry run.
///
/// The order for one instance: read; suspend each member that is not suspended, until a reading
/// shows all suspended; install suspended here; read again and compare; delete, if asked for;
/// resume here. After a failure the members that were suspended for the move are resumed there.
///
/// Any call may be repeated after an interruption. So none fails if the instance is in that state
/// already, or is gone.
public interface Control {
  /// Suspends one instance, but not its called instances.
  ///
  /// @param id the `id` of one instance, which may be a called one
  void suspend(String id);

  /// Resumes one instance, but not its called instances.
  ///
  /// @param id the `id` of one instance, which may be a called one
  void resume(String id);

  /// Ends a suspended instance with those it has called, with as few effects as the source allows:
  /// no listeners, no mappings.
  ///
  /// @param id the `id` of an instance that no other has called
  void delete(String id);
}
