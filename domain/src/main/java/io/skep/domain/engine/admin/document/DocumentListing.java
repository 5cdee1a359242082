package io.skep.domain.engine.admin.document;

import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateWriter;
import java.util.HashSet;
import java.util.List;
import java.util.function.Predicate;

/// An immutable copy of a [DocumentTable], taken between two turns. Any thread may use it.
///
/// @param lastNumber the number of the last upload that was opened
/// @param documents sorted by ID
/// @param fingerprints of all origins that were imported or deleted, ascending
public record DocumentListing(
    long revision,
    long lastNumber,
    String linkKey,
    List<Document> documents,
    List<Upload> uploads,
    List<Long> fingerprints) {

  /// Returns a test for whether a file is obsolete, by its name. Files of later uploads never
  /// match, so a lagging replica deletes nothing that other replicas rely on.
  public Predicate<String> obsolete() {
    var used = new HashSet<String>();
    for (Document document : documents) used.add(document.content().name());
    for (Upload upload : uploads) used.add(upload.name());
    return name -> Content.numberOf(name) <= lastNumber && !used.contains(name);
  }

  /// Writes the listing in the form that [DocumentTable#read] reads.
  public void write(StateWriter out) {
    RecordForm.of(DocumentListing.class).write(this, out);
  }
}
