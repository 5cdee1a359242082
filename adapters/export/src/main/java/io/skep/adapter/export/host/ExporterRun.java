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

/// Runs one exporter for a partition that this broker leads: passes it the records from the files,
/// and retries with a backoff if it fails. All calls of the exporter, from opening to closing, come
/// from one dedicated thread.
final class ExporterRun implements Controller {
  /// The longest time that the idle thread sleeps before it checks for work again.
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
  private final RetryTimer backoff = new RetryTimer();
  private final DueTasks tasks = new DueTasks();
  private final CountDownLatch ended = new CountDownLatch(1);

  private @Nullable Exporter exporter;
  private @Nullable TypedRecord current;
  private long given;

  /// The position of the last record that was filtered out.
  private long passed;

  /// Whether the exporter overrides `purge`. Other exporters keep their records and their instance.
  private boolean purges;

  private long purgedUpTo;

  /// The position of the record for which the exporter was reopened, or 0 once it has exported that
  /// record. Until then, the backoff keeps growing.
  private long failedAt;

  /// Whether the exporter has requested records that the replicas count as exported.
  private boolean isReplaying;

  /// The class of the last failed task, or `null` if tasks succeed.
  private @Nullable Class<?> failedTask;

  private volatile boolean closing;
  private volatile boolean resting;
  private final AtomicLong acknowledged;
  private volatile byte[] metadata;

  /// @param exporters creates a new instance on each call
  /// @param position the position up to which all records are exported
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

  /// @param before the previous run, which must end before this one starts; `null` if none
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
    // Read first: a purge is recorded before the records after it become readable.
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

  /// Closes and drops the instance. Many exporters fail to close unless they are open.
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

  /// @return whether there is a record for the exporter
  private boolean take() throws IOException {
    // The replicated position is ahead of this run only if the exporter was disabled meanwhile.
    long needless = isReplaying ? 0 : distributed();
    for (StoredRecord next; !closing && (next = reader.next()) != null; ) {
      calls.missed(reader.takeLost());
      RecordTypes types = RecordTypes.of(next.kind(), next.valueType(), next.intent());
      // Other exporters could not handle types that the protocol lacks.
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

  /// Acknowledges filtered records once the exporter has acknowledged all that it received.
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

  /// A purge is done once its position is acknowledged, so a new leader repeats an interrupted one.
  private boolean isPurgeDue() {
    return purges && states.purgedAt(settings.id()) > Math.max(purgedUpTo, distributed());
  }

  /// Purges with an instance that is configured but not opened. The open instance is closed first,
  /// because it may still write buffered records.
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
        // An active backoff means that something else is failing now.
        if (!backoff.hasFailed()) succeeded();
      }
    }
  }

  private void rest() {
    long nanos = Math.min(REST_NANOS, tasks.nanosToNext());
    if (backoff.isWaiting()) nanos = Math.min(nanos, backoff.nanosLeft());
    resting = true;
    // Earlier work is seen by this check, and later work wakes the thread.
    if (!closing && nanos > 0 && !hasNews()) LockSupport.parkNanos(this, nanos);
    resting = false;
  }

  private boolean hasNews() {
    return mayExport() && (current != null || reader.hasNext() || isPurgeDue());
  }

  // ---- from any thread

  /// Wakes the exporter's thread, because there may be work.
  void wake() {
    if (resting) LockSupport.unpark(thread);
  }

  /// Asks the thread to close the exporter, without waiting.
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

  /// The exporter's current problem, or an empty string if none is known.
  String problem() {
    return calls.problem();
  }

  /// Warns once if a call of the exporter does not return. Only one thread may call this.
  void lookAfter() {
    calls.lookAfter(acknowledged(), System.nanoTime());
  }

  // ---- the controller API for the exporter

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

  /// Replays the records after a position, if they are still kept. Works only on the exporter's own
  /// thread.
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
