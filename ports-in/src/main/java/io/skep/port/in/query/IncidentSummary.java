package io.skep.port.in.query;

import io.skep.domain.engine.operation.batch.BatchItem;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// What a person needs to know about selected incidents before confirming a change to them.
///
/// @param fingerprint see [#fingerprintOf]
/// @param lastCreationMs when the newest was raised, in epoch milliseconds; `null` if unknown
/// @param elements the [#MAX_LISTED] elements with the most incidents, in that order
/// @param noteCount the number of notes on these incidents, on earlier incidents of their element
///   instances, and on their process instances
/// @param notes [#MAX_LISTED] of these at most, those on incidents first
public record IncidentSummary(
    int count,
    String fingerprint,
    @Nullable Long lastCreationMs,
    List<Element> elements,
    int noteCount,
    List<Note> notes) {
  /// The most elements and notes that a summary lists.
  public static final int MAX_LISTED = 50;

  /// The selected incidents at one element, in all versions of its process.
  ///
  /// @param name empty if the element has none
  public record Element(
      String tenantId, String processDefinitionId, String id, String name, int count) {}

  /// A note that concerns a selected incident.
  ///
  /// @param elementId `null` for a note on the process instance
  /// @param author `null` if the caller had no name
  public record Note(
      long processInstanceKey, @Nullable String elementId, @Nullable String author, String text) {}

  /// Identifies a set of incidents, whatever their order.
  public static String fingerprintOf(List<BatchItem> incidents) {
    var keys = ByteBuffer.allocate(Long.BYTES * incidents.size());
    incidents.stream().mapToLong(BatchItem::key).sorted().forEach(keys::putLong);
    return UUID.nameUUIDFromBytes(keys.array()).toString();
  }
}
