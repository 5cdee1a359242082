package io.skep.adapter.history.store.segment;

import java.nio.file.Path;
import java.sql.SQLException;

/// The file of a segment or a run is missing or damaged. Unlike with [DatabaseDamage], the live
/// file stays.
public final class SegmentLoss extends SQLException {
  private static final long serialVersionUID = 1;

  SegmentLoss(Path file) {
    super("the segment '%s' is missing or damaged".formatted(file));
  }
}
