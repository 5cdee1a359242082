package io.skep.adapter.raft.storage;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.skep.disk.OwnerOnly;
import io.skep.domain.cluster.admission.CommitPoint;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The file `committed` of a partition: term, index and their checksum. After a restart Ratis knows
/// no more to be committed than its snapshot, and would let a leader of another history overwrite
/// the rest.
///
/// The file is not synced. A missing, old or torn one only weakens that check.
public final class CommitMark {
  private static final Logger LOG = LoggerFactory.getLogger(CommitMark.class);
  private static final int POINT_BYTES = 2 * Long.BYTES;
  private static final int BYTES = POINT_BYTES + Integer.BYTES;

  private final Path file;
  private volatile CommitPoint point;

  /// Reads the mark in a partition's directory, which need not exist yet.
  public CommitMark(Path partition) {
    file = partition.resolve("committed");
    point = read(file);
  }

  private static CommitPoint read(Path file) {
    try {
      if (!Files.exists(file) || Files.size(file) != BYTES) return CommitPoint.NONE;
      var bytes = ByteBuffer.wrap(Files.readAllBytes(file));
      var point = new CommitPoint(bytes.getLong(), bytes.getLong());
      return bytes.getInt() == checksum(bytes) ? point : CommitPoint.NONE;
    } catch (IOException e) {
      LOG.warn("Could not read '{}'. The replica starts without it", file, e);
      return CommitPoint.NONE;
    }
  }

  private static int checksum(ByteBuffer bytes) {
    var crc = new CRC32C();
    crc.update(bytes.slice(0, POINT_BYTES));
    return (int) crc.getValue();
  }

  /// The highest point that was stored.
  public CommitPoint point() {
    return point;
  }

  /// Stores a point if it is higher than the last one.
  public synchronized void raise(CommitPoint next) {
    if (next.index() <= point.index()) return;
    var bytes = ByteBuffer.allocate(BYTES).putLong(next.term()).putLong(next.index());
    bytes.putInt(checksum(bytes)).flip();
    try (var channel = Files.newByteChannel(file, Set.of(CREATE, WRITE), OwnerOnly.file())) {
      channel.write(bytes);
      point = next;
    } catch (IOException e) {
      // The log reports a disk that is full or fails. The next call tries again.
      LOG.debug("'{}' was not written", file, e);
    }
  }
}
