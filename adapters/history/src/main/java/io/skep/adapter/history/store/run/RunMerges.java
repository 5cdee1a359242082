package io.skep.adapter.history.store.run;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.history.sql.UncheckedSqlException;
import io.skep.adapter.history.store.segment.SegmentFiles;
import io.skep.adapter.history.store.segment.SegmentTask;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Merges the files of a [RunStore] in the background, one merge at a time. It keeps their number
/// logarithmic, and removes dead rows. Only the writer thread uses it.
public final class RunMerges implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RunMerges.class);

  /// The pause after replacing a stale file, as a multiple of the time it took.
  private static final int PAUSE_PER_REPLACEMENT = 3;

  private static final long RETRY_NANOS = Duration.ofMinutes(1).toNanos();

  private final RunStore store;
  private final SegmentFiles files;
  private @Nullable Merge merge;
  private long mergeAtNanos = System.nanoTime();
  private long replaceAtNanos = mergeAtNanos;

  /// @param copies the inputs as they were when the merge started
  /// @param staleMarks the sum of [OpenRun#staleMarks] then
  /// @param hold keeps the inputs readable until the result is taken. An input whose last row dies
  ///   meanwhile leaves the store, and its file would be deleted
  private record Merge(
      List<OpenRun> inputs,
      List<OpenRun> copies,
      int staleMarks,
      SegmentFiles.Hold hold,
      SegmentTask<RunMerge.Written> task) {}

  public RunMerges(RunStore store, SegmentFiles files) {
    this.store = store;
    this.files = files;
  }

  /// Whether files have deleted items that must leave them now.
  public boolean hasStale() {
    return stale() != null;
  }

  private @Nullable OpenRun stale() {
    long nowMs = System.currentTimeMillis();
    return store.all().stream()
        .filter(run -> run.staleAtMs != 0 && run.staleAtMs <= nowMs)
        .findFirst()
        .orElse(null);
  }

  /// Puts the result of a merge that has ended into the store, which then has to be saved.
  ///
  /// @throws SegmentLoss if a file is missing or damaged
  public void takeResult() throws SQLException {
    Merge done = merge;
    if (done == null || !done.task.result().isDone()) return;
    merge = null;
    try (var _ = done.hold) {
      finish(done);
    }
  }

  /// Starts the next merge, if one is due and none is running.
  ///
  /// @param isErasing whether stale files are replaced without pauses
  /// @param onEnd runs on another thread when the merge has ended
  public void start(boolean isErasing, Runnable onEnd) {
    if (merge != null || System.nanoTime() - mergeAtNanos < 0) return;
    List<OpenRun> inputs = choose(isErasing);
    if (inputs.isEmpty()) return;
    var work = new RunMerge(inputs.stream().map(OpenRun::frozen).toList());
    long number = store.nextNumber();
    merge =
        new Merge(
            inputs,
            work.inputs(),
            staleMarks(inputs),
            files.hold(),
            SegmentTask.start(files, isWanted -> work.toFile(files, number, isWanted)));
    merge.task.whenDone(onEnd);
  }

  private static int staleMarks(List<OpenRun> runs) {
    return runs.stream().mapToInt(run -> run.staleMarks).sum();
  }

  private List<OpenRun> choose(boolean isErasing) {
    List<OpenRun> inFiles = store.all().stream().filter(run -> !run.run.isInMemory()).toList();
    List<OpenRun> alike = RunMerge.choose(inFiles);
    if (!alike.isEmpty()) return alike;
    OpenRun stale = stale();
    if (stale != null && (isErasing || System.nanoTime() - replaceAtNanos >= 0))
      return List.of(stale);
    return inFiles.stream().filter(RunMerges::isSparse).limit(1).toList();
  }

  /// Small files are soon merged anyway.
  private static boolean isSparse(OpenRun run) {
    return run.run.size() - run.liveBytes() > Math.max(run.liveBytes(), 1 << 20);
  }

  private void finish(Merge done) throws SQLException {
    if (done.task.result().state() == Future.State.FAILED) {
      failed(done.task.result().exceptionNow());
      return;
    }
    OpenRun merged;
    try {
      merged = store.publish(done.task.result().resultNow());
    } catch (IOException e) {
      throw new SQLException(e.toString(), e);
    }
    boolean hasMissedMarks = staleMarks(done.inputs) != done.staleMarks;
    for (int i = 0; i < done.inputs.size(); i++) {
      OpenRun input = done.inputs.get(i);
      int before = merged.dead.count();
      input.dead.each(
          0,
          input.run.rows(),
          done.copies.get(i).dead,
          row -> {
            RunItem dead = input.item(row);
            merged.remove(
                requireNonNull(merged.stored(dead.table().entity(), dead.id())), input.oldestMs);
          });
      // A file without live rows leaves the store, and is not marked from then on.
      boolean isGone = !store.all().contains(input);
      if (merged.dead.count() > before && (isGone || (hasMissedMarks && input.staleAtMs != 0)))
        merged.markStale(isGone ? OpenRun.AT_ONCE : input.staleAtMs);
      if (input.staleAtMs != 0)
        replaceAtNanos = System.nanoTime() + PAUSE_PER_REPLACEMENT * done.task.tookNanos();
    }
    store.replace(done.inputs, merged);
  }

  /// The history works without the merge, so a full disk does not stop it.
  private void failed(Throwable cause) throws SQLException {
    if (cause instanceof UncheckedSqlException damage) throw damage.failure();
    mergeAtNanos = System.nanoTime() + RETRY_NANOS;
    LOG.warn(
        "Could not merge files in '{}': {}. Retrying in a minute",
        files.directory(),
        cause.toString());
  }

  /// Cancels the running merge, and waits until it has no file open.
  @Override
  public void close() throws SQLException {
    if (merge == null) return;
    Future<RunMerge.Written> result = merge.task.result();
    merge.task.cancel();
    merge.hold.close();
    merge = null;
    try {
      if (result.state() == Future.State.SUCCESS) Files.deleteIfExists(result.resultNow().path());
    } catch (IOException e) {
      throw new SQLException(e.toString(), e);
    }
  }

  /// Whether a merge is running, or its result was not taken yet.
  public boolean isMerging() {
    return merge != null;
  }
}
