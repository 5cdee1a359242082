package io.skep.domain.engine.admin.directory;

import io.skep.domain.engine.HeapLimits;

/// The size limits of the directory and its entries. Every gateway, and every replica of partition
/// 1, holds the whole directory in memory.
///
/// The engine's decisions depend on these values, so changing one needs a new logic version.
public final class DirectoryLimits {
  /// The maximum total of identities, members and authorizations, however large the heap is. One
  /// turn may have to delete nearly all of them.
  public static final int MAX_ENTRIES = 2_000_000;

  /// The maximum number of entries with [io.skep.domain.engine.Replayed#UNPAGED_DIRECTORY].
  public static final int MAX_UNPAGED_ENTRIES = 40_000;

  /// The maximum encoded size of all entries of an unpaged directory.
  public static final int MAX_UNPAGED_BYTES = 3 << 20;

  /// The maximum length of an ID, a name or an email address, in characters.
  public static final int MAX_NAME_LENGTH = 256;

  /// The maximum length of a description, a claim's name or value, or a resource ID, in characters.
  public static final int MAX_TEXT_LENGTH = 2_048;

  /// The most heap that entries within the unpaged limits use. Every heap must have room for it.
  public static final int UNPAGED_HEAP_MEGABYTES = 16;

  /// A broker has the entries in its engine and in its gateway's copy, and needs room for an event
  /// and a record for each entry that one turn deletes.
  private static final int HEAP_SHARE = 5;

  /// A smaller heap has no room for a second copy once instances have filled it.
  private static final int RESERVED_MEGABYTES = 100;

  private DirectoryLimits() {}

  /// The maximum total [io.skep.domain.directory.EntrySize] of all entries, in MB. It does not
  /// apply while they are within the unpaged limits.
  public static int heapMegabytes(HeapLimits limits) {
    return Math.max(0, limits.heapMegabytes() - RESERVED_MEGABYTES) / HEAP_SHARE;
  }
}
