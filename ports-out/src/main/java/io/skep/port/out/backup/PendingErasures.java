package io.skep.port.out.backup;

import io.skep.domain.engine.admin.erasure.ErasureRecord;
import java.io.IOException;
import java.util.List;

/// The records of erasures that a restore has put into this broker's data directory. Calls block,
/// and fail with an [IOException] whose message names the file.
public interface PendingErasures {
  /// The subdirectory of a broker's data directory that contains the records.
  String DIRECTORY = "erasures";

  /// Whether there are any.
  boolean exist();

  List<ErasureRecord> read() throws IOException;

  /// Notes on disk that data is about to be removed, so that its files are replaced even if the
  /// broker stops in between.
  void markBegun() throws IOException;

  /// Whether [#markBegun] was called, also before a restart.
  boolean haveBegun();

  /// Deletes the records, once they are applied.
  void delete() throws IOException;
}
