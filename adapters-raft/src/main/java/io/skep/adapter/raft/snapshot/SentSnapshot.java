package io.skep.adapter.raft.snapshot;

import io.skep.port.in.TransferLimit;
import io.skep.state.Manifest;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;

/// A snapshot as Ratis sends it to followers. The manifest comes last: where it has arrived,
/// everything has.
///
/// Ratis asks for the files before each piece that it reads, and opens them one after the other. So
/// files have to stay as long as it asks.
public final class SentSnapshot implements SnapshotInfo {
  /// Longer than any pause between two pieces that Ratis waits for.
  private static final long LEASE_NANOS = 120_000_000_000L;

  private final int partitionId;
  private final Manifest manifest;
  private final TermIndex at;
  private final List<FileInfo> files;
  private volatile boolean asked;
  private volatile long askedAt;
  private volatile boolean isSlow;
  private volatile long slowAt;

  /// How much the log has grown since. Guarded by the [SnapshotStore].
  private long loggedBytes;

  SentSnapshot(int partitionId, Manifest manifest, Path directory) {
    this.partitionId = partitionId;
    this.manifest = manifest;
    this.at = TermIndex.valueOf(manifest.name().term(), manifest.name().index());
    // Without a digest, Ratis computes it as it sends. Not to have to is not worth computing it
    // for each file: few are ever sent.
    this.files =
        Stream.concat(manifest.files(directory).stream(), Stream.of(manifest.name().in(directory)))
            .map(file -> new FileInfo(file, null))
            .toList();
  }

  public int partitionId() {
    return partitionId;
  }

  Manifest manifest() {
    return manifest;
  }

  @Override
  public TermIndex getTermIndex() {
    return at;
  }

  @Override
  public List<FileInfo> getFiles() {
    retainFiles();
    return files;
  }

  /// The same for a follower that has all records already.
  public SnapshotInfo manifestOnly() {
    return new SingleFileSnapshotInfo(getFiles().getLast(), at);
  }

  /// The size of all files, including the manifest.
  public long bytes() {
    return files.stream().mapToLong(FileInfo::getFileSize).sum();
  }

  /// Keeps the files for a while; to be called repeatedly during a transfer.
  public void retainFiles() {
    askedAt = System.nanoTime();
    asked = true;
  }

  /// Whether it may be on its way to a follower.
  boolean isNeeded(long now) {
    return asked && now - askedAt < LEASE_NANOS;
  }

  /// Keeps the log behind this snapshot for a while; to be called for each piece of a slow
  /// transfer. Otherwise the follower could need the next snapshot as soon as it has this one.
  public void retainLog() {
    slowAt = System.nanoTime();
    isSlow = true;
  }

  void logged(long bytes) {
    loggedBytes += bytes;
  }

  /// Whether the log behind it has to stay. The bound protects the disk; it is higher for a large
  /// snapshot.
  boolean retainsLog(long now) {
    return isSlow
        && now - slowAt < LEASE_NANOS
        && loggedBytes <= Math.max(TransferLimit.RETAINED_LOG_BYTES, manifest.bytes());
  }

  @Override
  public String toString() {
    return manifest.name().toString();
  }
}
