package io.skep.domain.engine.admin.directory;

import io.skep.domain.directory.DirectoryContent;
import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateWriter;
import java.util.List;

/// The part of the directory that is stored in the head of a snapshot.
///
/// @param version see [io.skep.domain.directory.Directory#version]
/// @param content the entries and sessions; only the sessions once the entries are in pages
/// @param marks the marks of the entries that a configuration has listed
public record StoredDirectory(long version, DirectoryContent content, List<Long> marks) {
  public void write(StateWriter out) {
    RecordForm.of(StoredDirectory.class).write(this, out);
  }
}
