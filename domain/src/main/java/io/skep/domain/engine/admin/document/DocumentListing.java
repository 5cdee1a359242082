package io.skep.domain.engine.admin.document;

import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateWriter;
import java.util.HashSet;
import java.util.List;
import java.util.function.Predicate;

/// A [DocumentTable] as it was between two turns. Never changes, so any thread may use it.
///
/// @param lastNumber of the last upload that was opened
/// @param documents in the order of their ids
/// @param fingerprints of all origins that were imported or deleted, ascending
public record DocumentListing(
    long revision,
    long lastNumber,
    String linkKey,
    List<Document> documents,
    List<Upload> uploads,
    List<Long> fingerprints) {

  /// Tells by its name whether a file is of no use any more. A name of a later upload is not among
  /// these, so a replica that is behind deletes nothing that others count on.
  public Predicate<String> obsolete() {
    var used = new HashSet<String>();
    for (Document document : documents) used.add(document.content().name());
    for (Upload upload : uploads) used.add(upload.name());
    return name -> Content.numberOf(name) <= lastNumber && !used.contains(name);
  }

  /// As [DocumentTable#read] takes it.
  public void write(StateWriter out) {
    RecordForm.of(DocumentListing.class).write(this, out);
  }
}
