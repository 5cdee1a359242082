package io.skep.adapter.bpmn.description;

import io.skep.domain.expression.ModelDescription;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Keeps the most recently used descriptions within a heap budget. Files are compared by their
/// content, so an entry is never stale. Thread-safe.
public final class DescriptionCache {
  /// The cache of this JVM, whose heap its budget follows.
  public static final DescriptionCache SHARED =
      new DescriptionCache(Runtime.getRuntime().maxMemory() / 64);

  /// An entry has the file and at most all its texts again, each with up to two bytes a character.
  private static final int BYTES_PER_CHARACTER = 4;

  /// The objects that describe an XML element, such as map entries and the headers of its texts.
  private static final int BYTES_PER_TAG = 200;

  /// The empty collections of a description.
  private static final int BYTES_PER_ENTRY = 2_000;

  private final long maxBytes;

  /// Held during a scan, so that concurrent requests for a file share one, and so that at most one
  /// unfinished description takes memory beyond the budget.
  private final Object scanning = new Object();

  /// By the file as a `String` or a `ByteBuffer`, least recently used first.
  private final SequencedMap<Object, Entry> entries = new LinkedHashMap<>(16, 0.75f, true);

  private long bytes;

  private record Entry(ModelDescription description, long bytes) {}

  /// @param maxBytes the estimated heap for all entries, 0 or more. A larger description is not
  ///   kept
  DescriptionCache(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /// Like [DescriptionScan#of(byte[])]. The caller must not modify the array afterward.
  public ModelDescription of(byte[] file) {
    return of(ByteBuffer.wrap(file), () -> DescriptionScan.of(file), () -> estimate(file));
  }

  /// Like [DescriptionScan#of(String)].
  public ModelDescription of(String xml) {
    return of(xml, () -> DescriptionScan.of(xml), () -> estimate(xml));
  }

  private ModelDescription of(Object file, Supplier<ModelDescription> scan, LongSupplier size) {
    Entry known = find(file);
    if (known != null) return known.description;
    synchronized (scanning) {
      known = find(file);
      if (known != null) return known.description;
      var entry = new Entry(scan.get(), size.getAsLong());
      if (entry.bytes <= maxBytes) keep(file, entry);
      return entry.description;
    }
  }

  private synchronized @Nullable Entry find(Object file) {
    return entries.get(file);
  }

  private synchronized void keep(Object file, Entry entry) {
    entries.put(file, entry);
    bytes += entry.bytes;
    while (bytes > maxBytes) bytes -= entries.pollFirstEntry().getValue().bytes;
  }

  private static long estimate(byte[] file) {
    long tags = 0;
    for (byte each : file) if (each == '<') tags++;
    return estimate(file.length, tags);
  }

  /// The heap that the entry of a file takes, in bytes.
  static long estimate(String xml) {
    return estimate(xml.length(), xml.chars().filter(each -> each == '<').count());
  }

  private static long estimate(long characters, long tags) {
    return BYTES_PER_ENTRY + BYTES_PER_CHARACTER * characters + BYTES_PER_TAG * tags;
  }
}
