package io.skep.adapter.raft.log;

/// Whether the entries of a partition come from one event loop, lately. An event loop that waits
/// for the disk while another brings more is in the way of both.
final class Sources {
  /// After one event loop has followed another, the partition counts as shared for so many more
  /// times.
  private static final int REMEMBERED = 16;

  private Thread last;

  /// For how many more times it counts as shared.
  private int shared;

  /// Asked each time that an event loop has brought entries, by that loop.
  ///
  /// @return whether it was the only one to do so lately
  synchronized boolean isOnlyOne() {
    Thread loop = Thread.currentThread();
    if (last != null && last != loop) shared = REMEMBERED;
    else if (shared > 0) shared--;
    last = loop;
    return shared == 0;
  }
}
