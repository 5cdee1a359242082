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
  private static final String SUFFIX = ".json";

  /// The content of a file.
  record File(int format, ClusterNote note) {}

  void write(ClusterNote note) throws IOException {
    objects.write(
        DIRECTORY + note.cluster().id() + SUFFIX,
        BackupJson.write(new File(BackupJson.FORMAT, note)));
  }

  List<String> clusterIds() throws IOException {
    return objects.list(DIRECTORY).stream()
        .filter(name -> name.endsWith(SUFFIX))
        .map(name -> name.substring(0, name.length() - SUFFIX.length()))
        .toList();
  }

  List<ClusterNote> all() throws IOException {
    var notes = new ArrayList<ClusterNote>();
    for (String id : clusterIds()) {
      String location = objects.locate(DIRECTORY + id + SUFFIX);
      byte[] content = objects.read(DIRECTORY + id + SUFFIX);
      if (content == null) continue;
      try {
        ClusterNote note = BackupJson.read(content, File.class, location).note();
        if (note == null || note.cluster() == null || note.adopted() == null || note.seen() == null)
          throw BackupJson.damaged(location, "a field is missing");
        notes.add(note);
      } catch (IOException e) {
        LOG.warn("{}. The file is ignored", e.getMessage());
      }
    }
    return notes;
  }
}
