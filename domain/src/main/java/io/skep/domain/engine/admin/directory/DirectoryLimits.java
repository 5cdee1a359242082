package io.skep.domain.engine.admin.directory;

import io.skep.domain.engine.HeapLimits;

/// How large a directory and its entries may be. Every gateway, and every replica of its partition,
/// has all of it in memory.
///
/// The engine decides by them: other values need a new logic version.
public final class DirectoryLimits {
  /// Identities, members and authorizations together, however large the heap is. One turn may have
  /// to delete nearly all of them.
  public static final int MAX_ENTRIES = 2_000_000;

  /// The same before [io.skep.domain.engine.Feature#PAGED_DIRECTORY], and for gateways that fetch
  /// the directory in one message.
  public static final int MAX_UNPAGED_ENTRIES = 40_000;

  /// Of all those entries as they are sent.
  public static final int MAX_UNPAGED_BYTES = 3 << 20;

  /// Characters of an id, a name or an email address.
  public static final int MAX_NAME_LENGTH = 256;

  /// Characters of a description, a claim's name or value, or a resource id.
  public static final int MAX_TEXT_LENGTH = 2_048;

  /// The most heap that entries within the unpaged limits take. Any heap has to hold these.
  public static final int UNPAGED_HEAP_MEGABYTES = 16;

  /// A broker has the entries in its engine and in its gateway's copy, and needs room for an event
  /// and a record for each entry that one turn deletes.
  private static final int HEAP_SHARE = 5;

  /// A smaller heap has no room for a second copy once instances have filled it.
  private static final int RESERVED_MEGABYTES = 100;

  private DirectoryLimits() {}

  /// The most that the [io.skep.domain.directory.EntrySize] of all entries may be, in MB, unless
  /// they are within the unpaged limits.
  public static int heapMegabytes(HeapLimits limits) {
    return Math.max(0, limits.heapMegabytes() - RESERVED_MEGABYTES) / HEAP_SHARE;
  }
}
