package io.skep.adapter.raft.membership;

import io.skep.adapter.raft.membership.Frame.MalformedException;
import io.skep.adapter.raft.membership.Frame.Reader;
import io.skep.adapter.raft.membership.Frame.Writer;
import io.skep.disk.DurableFiles;
import io.skep.domain.requirement.StoredPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stores a broker's [StoredPolicy] next to its logs. Not thread-safe.
public final class RequirementFile {
  private static final Logger LOG = LoggerFactory.getLogger(RequirementFile.class);

  private final Path file;
  private @Nullable StoredPolicy written;
  private boolean hasWarned;

  /// @param directory that holds `broker.properties`
  public RequirementFile(Path directory) {
    file = directory.resolve("guards");
  }

  /// Marks the data directory as created by a release that enforces guards.
  public void create() throws IOException {
    write(StoredPolicy.NEW);
  }

  /// Reads the policy. If the file is damaged, the broker learns it again, as a new one does.
  ///
  /// @param partitions the directory of the logs; if it is empty, a missing file is created
  public StoredPolicy open(Path partitions) throws IOException {
    try {
      var in = new Reader(Files.readAllBytes(file));
      byte[] content = in.block("a policy");
      if (in.i32("a checksum") != checksum(content))
        throw new MalformedException("its checksum is wrong");
      written = RequirementCodec.policy(content);
      return written;
    } catch (MalformedException e) {
      LOG.warn(
          "The file '{}' with the cluster's guards is damaged and will be replaced: {}",
          file,
          e.getMessage());
      return StoredPolicy.NEW;
    } catch (NoSuchFileException _) {
      try (Stream<Path> logs = Files.list(partitions)) {
        if (logs.findAny().isPresent()) return StoredPolicy.UPGRADED;
      }
      save(StoredPolicy.NEW);
      return StoredPolicy.NEW;
    }
  }

  /// Writes the policy if it has changed. A full disk must not stop the broker, so a failure is
  /// only logged, and the next call tries again.
  void save(StoredPolicy policy) {
    if (policy.equals(written)) return;
    try {
      write(policy);
      hasWarned = false;
    } catch (IOException e) {
      if (!hasWarned) LOG.warn("Could not write '{}': {}. Check the disk", file, e.toString());
      hasWarned = true;
    }
  }

  private void write(StoredPolicy policy) throws IOException {
    byte[] content = RequirementCodec.encode(policy);
    DurableFiles.write(file, new Writer().block(content).i32(checksum(content)).bytes());
    written = policy;
  }

  private static int checksum(byte[] content) {
    var crc = new CRC32C();
    crc.update(content);
    return (int) crc.getValue();
  }
}
