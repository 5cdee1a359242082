package io.skep.simulation;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.operation.batch.BatchEvent;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.search.HistoryGap;
import io.skep.port.out.history.HistoryException;
import io.skep.port.out.history.HistoryFeed.Backfill;
import io.skep.simulation.HistoryFile.Content;
import io.skep.simulation.HistoryFile.Row;
import io.skep.simulation.Tally.What;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// Writes turns to a [HistoryFile] a while after they came, by the rules of `adapters/history`. It
/// takes what it is given for granted: whether that has holes is the partition's matter.
final class HistoryWriter {
  private static final int GATHER_MS = 400;

  private final BrokerProcess broker;
  private final Cluster cluster;
  private final HistoryFile file;
  private final Consumer<HistoryException> failed;
  private final TreeMap<Long, Row> rows;
  private final List<HistoryGap> gaps;
  private final List<Waiting> waiting = new ArrayList<>();

  /// Up to where the rows have everything.
  private long position;

  private long timeMs;

  /// Of the last turn that came, known or not; and of the last one before a write.
  private long seen;

  private long written;

  /// Up to here turns may end what a survey has left out for that reason.
  private long surveyedUpTo;

  private boolean isDue;
  private boolean isOver;

  private record Waiting(long position, boolean isSynced, CompletableFuture<Void> done) {}

  HistoryWriter(
      BrokerProcess broker,
      Cluster cluster,
      HistoryFile file,
      long after,
      Consumer<HistoryException> failed) {
    this.broker = broker;
    this.cluster = cluster;
    this.file = file;
    this.failed = failed;
    rows = new TreeMap<>(file.content().rows());
    gaps = new ArrayList<>(file.content().gaps());
    position = file.content().position();
    seen = after;
    written = after;
  }

  long written() {
    return written;
  }

  List<HistoryGap> gaps() {
    return file.content().gaps();
  }

  void startAfter(long after, Backfill survey) {
    if (position >= after) return;
    if (!has(Bug.GAP_NOT_RECORDED))
      gaps.add(new HistoryGap(position, after, timeMs, survey.timeMs()));
    rows.values().removeIf(row -> row.endMs() == 0);
    while (survey.next(this::apply)) {}
    surveyedUpTo = survey.position();
    position = after;
    written = 0;
    writeSoon();
  }

  void accept(long at, long atMs, List<Event> events) {
    seen = at;
    if (at > position) {
      timeMs = atMs;
      events.forEach(this::apply);
      position = at;
    }
    writeSoon();
  }

  private void apply(Event event) {
    switch (event) {
      case ElementEvent.ElementActivating(Place place, _, long atMs) ->
          rows.put(place.key(), new Row(place.processInstanceKey(), atMs, 0));
      case ElementEvent.ElementCompleted(Place place) -> end(place);
      case ElementEvent.ElementTerminated(Place place) -> end(place);
      case BatchEvent.BatchItemEnded ended when HistoryModel.isDeletion(ended) ->
          rows.values().removeIf(row -> row.instanceKey() == ended.item().key());
      default -> {}
    }
  }

  private void end(Place place) {
    Row row = rows.get(place.key());
    if (row != null) rows.put(place.key(), new Row(row.instanceKey(), row.startMs(), timeMs));
    else if (seen <= surveyedUpTo)
      rows.put(place.key(), new Row(place.processInstanceKey(), 0, timeMs));
  }

  /// Completes once everything up to a position is written.
  CompletableFuture<Void> when(long at, boolean isSynced) {
    if (isOver) return CompletableFuture.failedFuture(unavailable("it has stopped"));
    var done = new CompletableFuture<Void>();
    waiting.add(new Waiting(at, isSynced, done));
    broker.machine.schedule(cluster.random().nextInt(20), () -> write(false));
    return done;
  }

  private void writeSoon() {
    if (isDue) return;
    isDue = true;
    broker.machine.schedule(
        cluster.random().nextLong(GATHER_MS + broker.machine.slowMs()),
        () -> {
          isDue = false;
          write(false);
        });
  }

  /// Writes what has come, and says whether all is written.
  boolean write(boolean isSynced) {
    if (isOver) return false;
    boolean isFull = cluster.isHistoryDiskFull(broker.nodeId);
    if (isFull && has(Bug.LOG_CUT_BY_FAILED_WRITER)) return true;
    if (isFull || file.isDamaged) {
      cluster.tally().count(What.HISTORY_WRITES_FAILED);
      HistoryException failure = unavailable(isFull ? "the disk is full" : "the file is damaged");
      failed.accept(failure);
      stop(failure);
      return false;
    }
    if (seen < surveyedUpTo) return false;
    if (surveyedUpTo > 0 && has(Bug.MADE_UP_DATE)) dateAnew();
    boolean isSyncDue = isSynced || waiting.stream().anyMatch(Waiting::isSynced);
    if (position != file.content().position())
      file.write(new Content(position, new TreeMap<>(rows), List.copyOf(gaps)), isSyncDue);
    else if (isSyncDue) file.write(file.content(), true);
    written = seen;
    List<Waiting> ready = waiting.stream().filter(each -> each.position <= written).toList();
    waiting.removeAll(ready);
    ready.forEach(each -> each.done.complete(null));
    return true;
  }

  private void dateAnew() {
    long nowMs = broker.machine.nowMs();
    rows.replaceAll((_, row) -> row.endMs() == 0 ? new Row(row.instanceKey(), nowMs, 0) : row);
  }

  void stop() {
    stop(unavailable("it has stopped"));
  }

  private void stop(HistoryException reason) {
    isOver = true;
    List<Waiting> all = List.copyOf(waiting);
    waiting.clear();
    all.forEach(each -> each.done.completeExceptionally(reason));
  }

  private boolean has(Bug bug) {
    return cluster.bugs().contains(bug);
  }

  static HistoryException unavailable(String reason) {
    return HistoryException.unavailable(reason, null);
  }
}
