package io.skep.adapter.raft.ratis;

import io.skep.adapter.raft.Housekeeping;
import io.skep.adapter.raft.InternalApiSettings;
import io.skep.port.in.Arrivals;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/// The [DirectLine]s of all partitions that this broker leads. They have one heartbeat, so that a
/// follower gets those of all its partitions in one write.
public final class DirectLines {
  /// What Ratis hands it on as.
  static final String PARAMETER = "skep.directLines";

  private final FollowerCalls calls;
  private final Housekeeping housekeeping;
  private final long beatMs;
  private final Map<UUID, Partition> partitions = new ConcurrentHashMap<>();
  private final Set<DirectLine> lines = ConcurrentHashMap.newKeySet();
  private boolean isBeating;

  /// @param writeNothing has an empty entry appended
  record Partition(int id, Runnable writeNothing) {}

  public DirectLines(FollowerCalls calls, Housekeeping housekeeping, InternalApiSettings settings) {
    this.calls = calls;
    this.housekeeping = housekeeping;
    // If one is not answered, there is time for one of Ratis' own before the election.
    this.beatMs = settings.electionTimeoutMin().toMillis() / 3;
  }

  /// Before the partition's group is joined.
  synchronized void open(UUID group, Partition partition) {
    partitions.put(group, partition);
    if (!isBeating) housekeeping.everyBriefly(beatMs, this::beat);
    isBeating = true;
  }

  void close(UUID group) {
    partitions.remove(group);
  }

  Partition partition(UUID group) {
    return partitions.get(group);
  }

  FollowerCalls calls() {
    return calls;
  }

  void add(DirectLine line) {
    lines.add(line);
  }

  void remove(DirectLine line) {
    lines.remove(line);
  }

  private void beat() {
    Arrivals.begin();
    try {
      lines.forEach(DirectLine::beat);
    } finally {
      do Arrivals.end();
      while (Arrivals.isLeft());
    }
  }
}
