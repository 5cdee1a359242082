package io.skep.adapter.raft.backup;

import io.skep.adapter.raft.backup.PartFile.StoredFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.UUID;

/// A partition in a backup that holds it whole.
public final class StoredPartition {
  private final ObjectStore objects;
  private final String parent;
  private final PartFile part;

  /// @param parent where its files are in the store, with `/` at the end
  StoredPartition(ObjectStore objects, String parent, PartFile part) {
    this.objects = objects;
    this.parent = parent;
    this.part = part;
  }

  /// What the files know the partition by.
  public UUID group() {
    return UUID.fromString(part.group());
  }

  /// Of the last log entry.
  public long term() {
    return part.term();
  }

  public long bytes() {
    return part.files().stream().mapToLong(StoredFile::bytes).sum();
  }

  /// Brings the files, and checks them.
  ///
  /// @param directory of the partition
  /// @throws IOException if one is missing or damaged; the message names it
  public void fetch(Path directory) throws IOException {
    for (StoredFile file : part.files()) {
      String name = parent + file.name();
      Path to = directory.resolve(file.name()).normalize();
      if (!to.startsWith(directory.normalize()))
        throw new IOException(
            "Expected names within the partition in %s, but there is '%s'"
                .formatted(objects.locate(parent), file.name()));
      Files.createDirectories(to.getParent());
      if (!objects.download(name, to))
        throw new IOException(
            "Expected %s, which belongs to the backup, but it is not there"
                .formatted(objects.locate(name)));
      check(file, to, objects.locate(name));
    }
  }

  private static void check(StoredFile file, Path fetched, String location) throws IOException {
    long bytes = Files.size(fetched);
    if (bytes != file.bytes())
      throw new IOException(
          "Expected %d bytes in %s, but there are %d: the backup is damaged"
              .formatted(file.bytes(), location, bytes));
    String sum = HexFormat.of().toHexDigits(Sums.of(fetched, file.checksummedBytes()));
    if (!sum.equals(file.crc32c()))
      throw new IOException(
          "Expected checksum %s of %s, but it is %s: the backup is damaged"
              .formatted(file.crc32c(), location, sum));
  }
}
