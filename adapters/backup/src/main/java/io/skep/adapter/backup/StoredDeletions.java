package io.skep.adapter.backup;

import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Deletes backups, and keeps an empty file `deleted/ID-CLUSTER` for each. That file distinguishes
/// a deleted backup from a lost or damaged one.
record StoredDeletions(ObjectStore objects) {
  private static final String DIRECTORY = "deleted/";
  private static final Pattern MARKER = Pattern.compile("([1-9]\\d{0,18})-([^/]*)");

  /// What file systems and S3 services say when they are full.
  private static final Pattern FULL =
      Pattern.compile("(?i)no space left|quota|storage ?full|status code: 507");

  Map<Long, Set<String>> all() throws IOException {
    var deletions = new TreeMap<Long, Set<String>>();
    for (String name : objects.list(DIRECTORY)) {
      Matcher marker = MARKER.matcher(name);
      if (marker.matches())
        deletions
            .computeIfAbsent(Long.parseUnsignedLong(marker.group(1)), _ -> new TreeSet<>())
            .add(marker.group(2));
    }
    return deletions;
  }

  void delete(long backupId, String clusterId) throws IOException {
    String marker = DIRECTORY + backupId + "-" + clusterId;
    try {
      objects.write(marker, new byte[0]);
    } catch (IOException e) {
      if (!FULL.matcher(e.toString()).find()) throw e;
      // Only a deletion makes room.
      deleteFiles(backupId);
      objects.write(marker, new byte[0]);
      return;
    }
    deleteFiles(backupId);
  }

  /// Begins with `backup.json`: no release restores a backup without it, and writers stop.
  private void deleteFiles(long backupId) throws IOException {
    String directory = Descriptions.directory(backupId);
    objects.delete(directory + Descriptions.BEGINNING);
    boolean hadParts = !objects.list(directory).isEmpty();
    objects.delete(directory);
    if (hadParts) new SharedFiles(objects).collect();
  }

  void forget(long backupId, String clusterId) throws IOException {
    objects.delete(DIRECTORY + backupId + "-" + clusterId);
  }
}
