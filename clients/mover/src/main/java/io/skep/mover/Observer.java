package io.skep.mover;

import io.skep.mover.deploy.Placement;

/// Receives the progress of a move or an export, on the thread that runs it.
public interface Observer {
  Observer NOBODY = new Observer() {};

  /// Is called for each step, so thousands of times a second.
  ///
  /// @param work such as "Moving instances"
  /// @param total -1 if it is not known
  default void progress(String work, long done, long total) {}

  /// All files are reported before the first instance.
  default void placed(Placement file) {}

  /// In the order of the source.
  default void finished(Outcome instance) {}
}
