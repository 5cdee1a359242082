package io.skep.adapter.raft.ratis.fastpath;

import io.skep.adapter.raft.log.Housekeeping;
import io.skep.adapter.raft.settings.InternalApiSettings;
import io.skep.threads.Arrivals;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// The [FastAppendPath]s of all partitions that this broker leads. They have one heartbeat, so that
/// a follower gets those of all its partitions in one write.
public final class FastAppendPaths {
  /// What Ratis hands it on as.
  public static final String PARAMETER = "skep.fastAppendPaths";

  private final FollowerCalls calls;
  private final Housekeeping housekeeping;
  private final long beatMs;
  private final Map<UUID, Partition> partitions = new ConcurrentHashMap<>();
  private final Set<FastAppendPath> paths = ConcurrentHashMap.newKeySet();
  private boolean isBeating;

  /// A partition that this broker leads.
  ///
  /// @param writeNothing has an empty entry appended
  public record Partition(int id, Runnable writeNothing) {}

  public FastAppendPaths(
      FollowerCalls calls, Housekeeping housekeeping, InternalApiSettings settings) {
    this.calls = calls;
    this.housekeeping = housekeeping;
    // If one is not answered, there is time for one of Ratis' own before the election.
    this.beatMs = settings.electionTimeoutMin().toMillis() / 3;
  }

  /// Before the partition's group is joined.
  public synchronized void open(UUID group, Partition partition) {
    partitions.put(group, partition);
    if (!isBeating) housekeeping.everyBriefly(beatMs, this::beat);
    isBeating = true;
  }

  public void close(UUID group) {
    partitions.remove(group);
  }

  @Nullable Partition partition(UUID group) {
    return partitions.get(group);
  }

  FollowerCalls calls() {
    return calls;
  }

  public void add(FastAppendPath path) {
    paths.add(path);
  }

  public void remove(FastAppendPath path) {
    paths.remove(path);
  }

  private void beat() {
    Arrivals.begin();
    try {
      paths.forEach(FastAppendPath::beat);
    } finally {
      do Arrivals.end();
      while (Arrivals.isLeft());
    }
  }
}
