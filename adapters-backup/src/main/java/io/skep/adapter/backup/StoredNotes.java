package io.skep.adapter.backup;

import io.skep.port.out.backup.BackupListing.ClusterNote;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The notes of clusters in the backup store, one JSON file each.
record StoredNotes(ObjectStore objects) {
  private static final Logger LOG = LoggerFactory.getLogger(StoredNotes.class);
  private static final String DIRECTORY = "clusters/";

  /// The content of a file.
  record File(int format, ClusterNote note) {}

  void write(ClusterNote note) throws IOException {
    objects.write(
        DIRECTORY + note.cluster().id() + ".json",
        BackupJson.write(new File(BackupJson.FORMAT, note)));
  }

  List<ClusterNote> all() throws IOException {
    var notes = new ArrayList<ClusterNote>();
    for (String name : objects.list(DIRECTORY)) {
      if (!name.endsWith(".json")) continue;
      String location = objects.locate(DIRECTORY + name);
      byte[] content = objects.read(DIRECTORY + name);
      if (content == null)
        throw new IOException(
            "Expected to read %s, which the store lists, but it was not found. Try again"
                .formatted(location));
      try {
        notes.add(BackupJson.read(content, File.class, location).note());
      } catch (IOException e) {
        LOG.warn("{}. The file is ignored", e.getMessage());
      }
    }
    return notes;
  }
}
