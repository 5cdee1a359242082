package io.skep.partition.resources;

import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.expression.ProcessReader.Reading;
import io.skep.domain.limit.Footprint;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Caches deployed files and their parsed models, so that all partitions of a broker share one
/// copy. Thread-safe.
///
/// Evicting single files would free nothing, because partitions and their instances refer to the
/// models. So a full cache starts a new, empty generation. Each partition notices that and drops
/// its references with a checkpoint, and the files that are still in use are parsed once more.
public final class SharedDefinitions {
  private final long maxBytes;

  /// Held while a file is parsed: the XML tree of a file is many times as large as its models, and
  /// the heap is planned for one.
  private final Object parsing = new Object();

  private final SharedSummaries summaries = new SharedSummaries(parsing);
  private Map<FileKey, Entry> entries = new HashMap<>();
  private long bytes;
  private long largestBytes;
  private volatile long generation;

  /// @param maxBytes estimated heap for one generation. Its largest file is not counted, so that a
  ///   file that exceeds the limit by itself is not parsed again and again
  public SharedDefinitions(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  private record FileKey(Resource file, int hash) {
    FileKey(Resource file) {
      this(file, 31 * file.name().hashCode() + Arrays.hashCode(file.content()));
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof FileKey key
          && file.name().equals(key.file.name())
          && Arrays.equals(file.content(), key.file.content());
    }

    @Override
    public int hashCode() {
      return hash;
    }
  }

  /// @param reading `null` if the file was not parsed
  private record Entry(Resource file, @Nullable Reading reading, long bytes) {}

  /// Returns a reader with the results of the given one, which uses this cache. All partitions of
  /// the broker must give equivalent readers.
  public ProcessReader caching(ProcessReader reader) {
    return new CachingReader(reader, this, summaries);
  }

  /// Counts from 0. A partition that has seen a lower number holds definitions that it should
  /// evict.
  public long generation() {
    return generation;
  }

  /// Memory is short: starts a new generation if the current one is large enough to matter.
  synchronized void release() {
    if (bytes > maxBytes / 4) startGeneration();
  }

  /// To be called once a second.
  void tick() {
    summaries.tick();
  }

  Resource share(Resource file) {
    var key = new FileKey(file);
    synchronized (this) {
      Entry known = entries.get(key);
      if (known != null) return known.file;
      put(key, new Entry(file, null, Footprint.ofFile(file)));
      return file;
    }
  }

  Reading read(Resource file, ProcessReader reader) {
    var key = new FileKey(file);
    Reading known = readingOf(key);
    if (known != null) return known;
    synchronized (parsing) {
      // All partitions ask for a new version at about the same time.
      known = readingOf(key);
      if (known != null) return known;
      Reading reading = reader.read(file.name(), file.content());
      if (reading instanceof ProcessReader.Readable || reading instanceof ProcessReader.Decisions)
        keep(key, reading, Footprint.ofFile(file) + Footprint.ofModels(file));
      return reading;
    }
  }

  private synchronized @Nullable Reading readingOf(FileKey key) {
    Entry known = entries.get(key);
    return known == null ? null : known.reading;
  }

  private synchronized void keep(FileKey key, Reading reading, long entryBytes) {
    Entry unparsed = entries.remove(key);
    if (unparsed != null) bytes -= unparsed.bytes;
    Resource file = unparsed == null ? key.file : unparsed.file;
    put(new FileKey(file, key.hash), new Entry(file, reading, entryBytes));
  }

  private void put(FileKey key, Entry entry) {
    if (bytes + entry.bytes - Math.max(largestBytes, entry.bytes) > maxBytes) startGeneration();
    entries.put(key, entry);
    bytes += entry.bytes;
    largestBytes = Math.max(largestBytes, entry.bytes);
  }

  private synchronized void startGeneration() {
    entries = new HashMap<>();
    bytes = 0;
    largestBytes = 0;
    generation++;
  }
}
