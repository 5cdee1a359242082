package io.skep.adapter.export.host;

import static java.util.Objects.requireNonNull;

import io.camunda.zeebe.exporter.api.Exporter;
import io.camunda.zeebe.exporter.api.ExporterException;
import io.camunda.zeebe.exporter.api.context.Controller;
import io.camunda.zeebe.exporter.api.context.ScheduledTask;
import io.skep.adapter.export.stream.RecordMasks;
import io.skep.adapter.export.stream.RecordReader;
import io.skep.adapter.export.stream.StoredRecord;
import io.skep.adapter.export.typed.RecordTypes;
import io.skep.adapter.export.typed.TypedRecord;
import io.skep.adapter.export.typed.TypedRecords;
import io.skep.domain.engine.admin.export.ExportPhase;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Runs one exporter for a partition that this broker leads, on a thread of its own: all calls of
/// the exporter, from opening to closing, come from that thread.
final class ExporterRun implements Controller {
  /// While nothing happens, it looks so often whether it should go on.
  private static final long REST_NANOS = 1_000_000_000;

  private final ExporterSettings settings;
  private final Supplier<Exporter> exporters;
  private final ExporterContext context;
  private final RecordReader reader;
  private final TypedRecords records;
  private final RecordMasks masks;
  private final ExporterStates states;
  private final ExporterCalls calls;
  private final Thread thread;
  private final Backoff backoff = new Backoff();
  private final DueTasks tasks = new DueTasks();
  private final CountDownLatch ended = new CountDownLatch(1);

  private @Nullable Exporter exporter;
  private @Nullable TypedRecord current;
  private long given;

  /// The last record that was not for it.
  private long passed;

  /// Whether it has a `purge` of its own. Others keep their records and their instance.
  private boolean purges;

  private long purgedUpTo;

  /// The record for which it was opened anew, 0 once it has taken that: till then retries slow
  /// down.
  private long failedAt;

  /// Whether it has asked for records that the replicas count as exported.
  private boolean isReplaying;

  /// What kind of task has failed, `null` if they work.
  private @Nullable Class<?> failedTask;

  private volatile boolean closing;
  private volatile boolean resting;
  private final AtomicLong acknowledged;
  private volatile byte[] metadata;

  /// @param exporters makes a new one each time
  /// @param position up to which it has all records
  ExporterRun(
      ExporterSettings settings,
      int partitionId,
      Supplier<Exporter> exporters,
      ExporterContext context,
      RecordReader reader,
      TypedRecords records,
      ExporterStates states,
      long position,
      byte[] metadata) {
    this.settings = settings;
    this.exporters = exporters;
    this.context = context;
    this.reader = reader;
    this.records = records;
    this.masks = new RecordMasks(settings.masked());
    this.states = states;
    this.calls = new ExporterCalls(settings.id(), partitionId);
    this.purgedUpTo = position;
    this.acknowledged = new AtomicLong(position);
    this.given = position;
    this.metadata = metadata;
    this.thread =
        Thread.ofPlatform()
            .daemon()
            .name("exporter-%s-%d".formatted(settings.id(), partitionId))
            .unstarted(this::run);
  }

  /// @param before what has to have ended, as there is to be one at a time; `null` if none
  void start(@Nullable ExporterRun before) {
    if (before == null || before.ended.getCount() == 0) thread.start();
    else Thread.startVirtualThread(() -> after(before));
  }

  private void after(ExporterRun before) {
    try {
      before.ended.await();
      thread.start();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  // ---- the exporter's thread

  private void run() {
    try {
      while (!closing) {
        runDueTasks();
        if (!closing && !step()) rest();
      }
    } finally {
      calls.call("close its files", reader::close);
      if (exporter != null) calls.call("close", exporter::close);
      ended.countDown();
    }
  }

  /// @return whether there was something to do
  private boolean step() {
    if (backoff.isWaiting()) return false;
    boolean mayExport = mayExport();
    // Read first: a purge is noted before the records behind it can be read.
    boolean hasRecord = exporter != null && mayExport && hasRecord();
    if (mayExport && isPurgeDue()) purge();
    else if (exporter == null) open();
    else if (hasRecord) export();
    else return false;
    return true;
  }

  private void configure() throws Exception {
    exporter = exporters.get();
    purges = exporter.getClass().getMethod("purge").getDeclaringClass() != Exporter.class;
    Thread.currentThread().setContextClassLoader(exporter.getClass().getClassLoader());
    exporter.configure(context);
  }

  private void open() {
    boolean done =
        calls.call(
            "open",
            () -> {
              configure();
              requireNonNull(exporter).open(this);
            });
    if (done) {
      if (failedAt == 0) succeeded();
    } else {
      discard();
      backoff.failed();
    }
  }

  /// Nothing stays of the instance, though many cannot be closed unless they are open.
  private void discard() {
    Exporter old = exporter;
    exporter = null;
    if (old != null) calls.callQuietly(old::close);
    tasks.clear();
  }

  private boolean mayExport() {
    ExportPhase now = states.phase(settings.id());
    return (now == ExportPhase.EXPORTING || now == ExportPhase.SOFT_PAUSED) && !backoff.isWaiting();
  }

  private boolean hasRecord() {
    if (current != null) return true;
    try {
      boolean isThere = take();
      if (backoff.hasFailed() && failedAt == 0) succeeded();
      return isThere;
    } catch (IOException e) {
      calls.failed("read records", e);
      backoff.failed();
      return false;
    }
  }

  /// @return whether there is a record for it
  private boolean take() throws IOException {
    // Further than it has come itself only if it was disabled in between.
    long needless = isReplaying ? 0 : distributed();
    for (StoredRecord next; !closing && (next = reader.next()) != null; ) {
      calls.missed(reader.takeLost());
      RecordTypes types = RecordTypes.of(next.kind(), next.valueType(), next.intent());
      // Others would not know what to do with it.
      boolean isForIt = types.isKnown() || exporter instanceof JsonLinesExporter;
      if (next.position() > needless && isForIt && context.accepts(types)) {
        current = records.of(masks.apply(next), types);
        return true;
      }
      passed = next.position();
      acknowledgePassed();
    }
    acknowledgePassed();
    return false;
  }

  /// Once it has all that it was given, it need not say that it has no use for what came then.
  private void acknowledgePassed() {
    if (acknowledged() >= given && passed > acknowledged() && !isPurgeDue())
      updateLastExportedRecordPosition(passed);
  }

  private void export() {
    TypedRecord record = requireNonNull(current);
    if (calls.call(() -> "export record " + record.getPosition(), () -> offer(record))) {
      current = null;
      if (record.getPosition() >= failedAt) failedAt = 0;
      if (backoff.hasFailed() && failedAt == 0) succeeded();
    } else {
      backoff.failed();
    }
  }

  private void offer(TypedRecord record) {
    if (!context.accepts(record)) {
      passed = record.getPosition();
      acknowledgePassed();
      return;
    }
    given = record.getPosition();
    try {
      requireNonNull(exporter).export(record);
    } catch (ExporterException e) {
      if (e.getCompensation() == ExporterException.Compensation.REOPEN) {
        failedAt = record.getPosition();
        discard();
        continueBehind(acknowledged());
      }
      throw e;
    }
  }

  private void continueBehind(long position) {
    reader.seek(position);
    current = null;
    given = position;
    passed = 0;
  }

  /// A purge is done once its position is acknowledged, so the next leader repeats one that is cut.
  private boolean isPurgeDue() {
    return purges && states.purgedAt(settings.id()) > Math.max(purgedUpTo, distributed());
  }

  /// By an instance that is configured and not opened. The open one is closed first, as it may
  /// still write what it has buffered.
  private void purge() {
    long position = states.purgedAt(settings.id());
    discard();
    boolean done =
        calls.call(
            "purge",
            () -> {
              configure();
              requireNonNull(exporter).purge();
            });
    discard();
    if (!done) {
      backoff.failed();
      return;
    }
    purgedUpTo = position;
    failedAt = 0;
    updateLastExportedRecordPosition(position, new byte[0]);
    continueBehind(position);
    succeeded();
  }

  private long distributed() {
    return states.position(settings.id());
  }

  private void succeeded() {
    calls.succeeded();
    backoff.reset();
  }

  private void runDueTasks() {
    for (Runnable task; !closing && (task = tasks.next()) != null; ) {
      if (!calls.call("run a task", task::run)) {
        failedTask = task.getClass();
      } else if (task.getClass() == failedTask) {
        failedTask = null;
        // Else there is other trouble by now.
        if (!backoff.hasFailed()) succeeded();
      }
    }
  }

  private void rest() {
    long nanos = Math.min(REST_NANOS, tasks.nanosToNext());
    if (backoff.isWaiting()) nanos = Math.min(nanos, backoff.nanosLeft());
    resting = true;
    // What has come before this is seen now, and what comes later wakes it.
    if (!closing && nanos > 0 && !hasNews()) LockSupport.parkNanos(this, nanos);
    resting = false;
  }

  private boolean hasNews() {
    return mayExport() && (current != null || reader.hasNext() || isPurgeDue());
  }

  // ---- from any thread

  /// There may be something to do.
  void wake() {
    if (resting) LockSupport.unpark(thread);
  }

  /// Has it closed soon. Does not wait.
  void close() {
    closing = true;
    LockSupport.unpark(thread);
  }

  /// Waits for the thread to end, and returns whether it has.
  boolean awaitEnd(Duration timeout) throws InterruptedException {
    return ended.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
  }

  ExporterSettings settings() {
    return settings;
  }

  long acknowledged() {
    return acknowledged.get();
  }

  byte[] metadata() {
    return metadata;
  }

  /// What is wrong with it, empty if nothing is known to be.
  String problem() {
    return calls.problem();
  }

  /// Says so once if it does not come back. By one thread.
  void lookAfter() {
    calls.lookAfter(acknowledged());
  }

  // ---- what it may ask for

  @Override
  public void updateLastExportedRecordPosition(long position) {
    acknowledged.accumulateAndGet(position, Math::max);
  }

  @Override
  public synchronized void updateLastExportedRecordPosition(
      long position, byte @Nullable [] metadata) {
    if (metadata != null) this.metadata = metadata.clone();
    updateLastExportedRecordPosition(position);
  }

  @Override
  public long getLastExportedRecordPosition() {
    return acknowledged.get();
  }

  /// Has the records behind a position come again, if they are still kept. On its own thread only.
  @Override
  public boolean requestReplay(long position) {
    long behind = Math.max(position, purges ? states.purgedAt(settings.id()) : 0);
    if (Thread.currentThread() != thread) return false;
    if (behind >= Math.max(given, acknowledged())) return true;
    if (!reader.reaches(behind)) return false;
    acknowledged.accumulateAndGet(behind, Math::min);
    isReplaying = true;
    continueBehind(behind);
    return true;
  }

  @Override
  public ScheduledTask scheduleCancellableTask(Duration delay, Runnable task) {
    ScheduledTask scheduled = tasks.add(delay, task);
    if (Thread.currentThread() != thread) LockSupport.unpark(thread);
    return scheduled;
  }

  @Override
  public Optional<byte[]> readMetadata() {
    return metadata.length == 0 ? Optional.empty() : Optional.of(metadata.clone());
  }
}
