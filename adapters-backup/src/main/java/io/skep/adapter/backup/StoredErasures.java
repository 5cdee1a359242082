package io.skep.adapter.backup;

import io.skep.domain.engine.admin.erasure.ErasureRecord;
import io.skep.port.out.backup.BackupSource.FetchedErasures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.UUID;

/// The records of erasures in the backup store, one JSON file each. They outlast the backups,
/// because a copy of a backup can be put back at any time.
record StoredErasures(ObjectStore objects) {
  static final String SUFFIX = ".json";

  private static final String DIRECTORY = "erasures/";

  /// The content of a file.
  ///
  /// @param erasedAtMs epoch milliseconds
  record File(int format, long erasedAtMs, ErasureRecord erased) {}

  void write(ErasureRecord erasure, Instant now) throws IOException {
    String name = DIRECTORY + now.toEpochMilli() + "-" + UUID.randomUUID() + SUFFIX;
    objects.write(name, BackupJson.write(new File(BackupJson.FORMAT, now.toEpochMilli(), erasure)));
  }

  /// Copies all of them, whatever their times say: a clock may have been wrong, and an erasure
  /// whose data the backup lacks changes nothing.
  FetchedErasures fetch(Path directory) throws IOException {
    var times = new ArrayList<Instant>();
    var problems = new ArrayList<String>();
    for (String name : objects.list(DIRECTORY)) {
      byte[] content = name.endsWith(SUFFIX) ? objects.read(DIRECTORY + name) : null;
      if (content == null) continue;
      try {
        times.add(
            Instant.ofEpochMilli(read(content, objects.locate(DIRECTORY + name)).erasedAtMs()));
      } catch (IOException e) {
        // The restore matters more than one record.
        problems.add(e.getMessage());
        continue;
      }
      Files.write(Files.createDirectories(directory).resolve(times.size() + SUFFIX), content);
    }
    return new FetchedErasures(times, problems);
  }

  /// @param location for people
  static File read(byte[] content, String location) throws IOException {
    File file = BackupJson.read(content, File.class, location);
    ErasureRecord erased = file.erased();
    if (erased == null
        || erased.instances() == null
        || erased.decisions() == null
        || erased.messages() == null
        || erased.documentNames() == null)
      throw new IOException(
          "Expected %s to describe an erasure, but it is incomplete".formatted(location));
    return file;
  }
}
