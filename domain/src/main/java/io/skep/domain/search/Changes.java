package io.skep.domain.search;

import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateReader;
import java.util.List;

/// The process instances and other data that have changed on a partition, for live views.
///
/// @param upTo the position up to which changes are reported
/// @param isWhole whether the list is complete; if not, anything may have changed
public record Changes(long upTo, boolean isWhole, List<Change> changes) {
  private static final RecordForm<Changes> FORM = RecordForm.of(Changes.class);

  /// The changes of one process instance.
  ///
  /// @param processInstanceKey 0 for a change outside any instance, such as a deployment
  /// @param tenantId of the changed data
  /// @param entities the paths of the entities whose search results may have changed
  public record Change(long processInstanceKey, String tenantId, List<String> entities) {}

  public byte[] toBytes() {
    return FORM.toBytes(this);
  }

  /// Reads changes from their bytes.
  ///
  /// @throws io.skep.domain.encoding.CorruptStateException if it is something else
  public static Changes read(byte[] bytes) {
    return FORM.read(new StateReader(bytes));
  }
}
