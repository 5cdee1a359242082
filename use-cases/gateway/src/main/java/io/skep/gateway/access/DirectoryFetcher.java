package io.skep.gateway.access;

import io.skep.domain.directory.Directory;
import io.skep.domain.directory.DirectoryCursor;
import io.skep.domain.directory.DirectoryUpdate;
import io.skep.domain.engine.admin.directory.DirectoryLimits;
import io.skep.domain.protocol.PartitionQuery.FetchDirectoryUpdate;
import io.skep.domain.protocol.QueryResult.DirectoryUpdated;
import io.skep.port.in.CommandGateway;
import io.skep.port.out.HeapMemory;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Updates copies of the identity data (the directory) from the leader of partition 1. Copies are
/// immutable, so any number of fetches can apply changes concurrently. If the whole directory has
/// to be loaded in pages, only one fetch loads it, and the others wait for its result.
@Singleton
public final class DirectoryFetcher {
  /// A copy may take a third of the heap, which is more than brokers with the same heap accept.
  private static final int HEAP_SHARE = 3;

  private static final int WARNING_PERCENT = 80;

  private final CommandGateway commands;
  private final Scheduler scheduler;
  private final OperatorLog log;
  private final long mostBytes;

  private volatile boolean hasWarned;

  /// The fetches that wait for the load under way; `null` if there is none. Guarded by this.
  private @Nullable List<Fetch> waiting;

  /// The progress of a failed load, from which the next load resumes. Guarded by this.
  private @Nullable Progress interrupted;

  /// The result of a fetch.
  public sealed interface Result {
    /// The leader has responded.
    ///
    /// @param directory has every change that was acknowledged before the fetch began
    record Fetched(Directory directory) implements Result {}

    /// A request has failed.
    ///
    /// @param reply the leader's reply, or the reason why there was none
    record Failed(Reply reply) implements Result {}

    /// The directory does not fit into this node's heap.
    record TooLarge(String message) implements Result {}
  }

  /// @param loadedUpTo `null` if no entry is missing
  private record Progress(Directory copy, @Nullable DirectoryCursor loadedUpTo) {}

  @Inject
  public DirectoryFetcher(
      CommandGateway commands, Scheduler scheduler, HeapMemory heap, OperatorLog log) {
    this.commands = commands;
    this.scheduler = scheduler;

    this.log = log;
    mostBytes =
        Math.max((long) DirectoryLimits.UNPAGED_HEAP_MEGABYTES << 20, heap.maxBytes() / HEAP_SHARE);
  }

  /// Fetches what a copy lacks. Does not wait.
  ///
  /// @param timeoutMs for each request; 0 for the configured one
  /// @param outdated runs after each page but the last if the directory has to be loaded again
  /// @param listener called once, on any thread; gets `known` itself if nothing has changed
  public void fetch(Directory known, long timeoutMs, Runnable outdated, Consumer<Result> listener) {
    var fetch = new Fetch(known, timeoutMs, outdated, listener);
    fetch.ask(new Progress(known, null));
  }

  private final class Fetch {
    private final long timeoutMs;
    private final Runnable outdated;
    private final Consumer<Result> listener;
    private Directory known;
    private boolean isLoading;

    Fetch(Directory known, long timeoutMs, Runnable outdated, Consumer<Result> listener) {
      this.known = known;
      this.timeoutMs = timeoutMs;
      this.outdated = outdated;
      this.listener = listener;
    }

    void ask(Progress progress) {
      var request = new FetchDirectoryUpdate(progress.copy.version(), progress.loadedUpTo);
      commands.send(request, timeoutMs, reply -> replied(progress, reply));
    }

    private void replied(Progress progress, Reply reply) {
      if (reply instanceof Reply.Answered(DirectoryUpdated(DirectoryUpdate update))) {
        if (!fits(update.heapBytes())) end(tooLarge(update.heapBytes()), null);
        else if (update.deltas().isEmpty()) apply(progress, update);
        else offThread(() -> apply(progress, update));

      } else {
        end(new Result.Failed(reply), progress);
      }
    }

    private void apply(Progress before, DirectoryUpdate update) {
      var after = new Progress(update.applyTo(before.copy, known), update.loadedUpTo());
      if (update.isComplete()) {
        end(new Result.Fetched(after.copy), null);
        return;
      }
      if (after.loadedUpTo != null) outdated.run();
      if (isLoading) tellWaiting();
      Progress next = isLoading || after.loadedUpTo == null ? after : beginLoad(after);
      if (next != null) ask(next);
    }

    /// Where the load continues; `null` if another fetch is loading.
    private @Nullable Progress beginLoad(Progress firstPage) {
      synchronized (DirectoryFetcher.this) {
        if (waiting != null) {
          waiting.add(this);
          return null;
        }
        waiting = new ArrayList<>();
        isLoading = true;
        Progress resumed = interrupted;
        interrupted = null;
        return resumed == null ? firstPage : resumed;
      }
    }

    private void tellWaiting() {
      List<Fetch> others;
      synchronized (DirectoryFetcher.this) {
        others = waiting == null ? List.of() : List.copyOf(waiting);
      }
      others.forEach(other -> other.outdated.run());
    }

    /// Runs a step in the background, because indexing takes too long for an event loop.
    private void offThread(Runnable step) {
      scheduler.runBlocking("directory", step);
    }

    private void end(Result result, @Nullable Progress resumable) {
      List<Fetch> others = List.of();
      synchronized (DirectoryFetcher.this) {
        if (isLoading && waiting != null) {
          others = waiting;
          waiting = null;
          interrupted = resumable;
        } else if (result instanceof Result.Fetched) {
          interrupted = null;
        }
      }
      for (Fetch other : others) other.continueAfter(result);
      listener.accept(result);
    }

    /// The load's last request may have been sent before this fetch began.
    private void continueAfter(Result load) {
      if (load instanceof Result.Fetched(Directory loaded)) {
        known = loaded;
        ask(new Progress(loaded, null));
      } else {
        listener.accept(load);
      }
    }
  }

  private boolean fits(long heapBytes) {
    boolean isNearLimit = heapBytes > mostBytes / 100 * WARNING_PERCENT;
    if (isNearLimit && !hasWarned && heapBytes <= mostBytes)
      log.warn(
          "Identity data takes %d MB of heap, and this node has room for %d MB. Increase SKEP_MEMORY before it grows further"
              .formatted(heapBytes >> 20, mostBytes >> 20));
    hasWarned = isNearLimit;
    return heapBytes <= mostBytes;
  }

  private Result tooLarge(long heapBytes) {
    return new Result.TooLarge(
        "Expected identity data of at most %d MB, for which this node has room in its heap, but it takes %d MB: increase SKEP_MEMORY"
            .formatted(mostBytes >> 20, Math.ceilDiv(heapBytes, 1 << 20)));
  }
}
