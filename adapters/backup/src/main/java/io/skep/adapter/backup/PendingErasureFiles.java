package io.skep.adapter.backup;

import io.skep.domain.engine.admin.erasure.ErasureRecord;
import io.skep.port.out.backup.PendingErasures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The files that [StoredErasures] has copied into a data directory.
public final class PendingErasureFiles implements PendingErasures {
  private static final String BEGUN = "begun";

  private final @Nullable Path dataDirectory;

  /// @param dataDirectory `null` if the broker keeps no data
  public PendingErasureFiles(@Nullable Path dataDirectory) {
    this.dataDirectory = dataDirectory;
  }

  private Path directory() {
    if (dataDirectory == null) throw new IllegalStateException("Expected a data directory");
    return dataDirectory.resolve(DIRECTORY);
  }

  @Override
  public boolean exist() {
    // If the disk does not say, reading them reports why.
    return dataDirectory != null && !Files.notExists(directory());
  }

  @Override
  public List<ErasureRecord> read() throws IOException {
    var records = new ArrayList<ErasureRecord>();
    for (Path file : files())
      if (file.toString().endsWith(StoredErasures.SUFFIX))
        records.add(StoredErasures.read(Files.readAllBytes(file), "'" + file + "'").erased());
    return records;
  }

  @Override
  public void markBegun() throws IOException {
    Files.write(
        directory().resolve(BEGUN),
        new byte[] {1},
        StandardOpenOption.CREATE,
        StandardOpenOption.SYNC);
  }

  @Override
  public boolean haveBegun() {
    return Files.exists(directory().resolve(BEGUN));
  }

  @Override
  public void delete() throws IOException {
    for (Path file : files()) Files.delete(file);
    Files.delete(directory());
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> files = Files.list(directory())) {
      return files.toList();
    }
  }
}
