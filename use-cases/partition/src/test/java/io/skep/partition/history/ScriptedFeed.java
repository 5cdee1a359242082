package io.skep.partition.history;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.TurnCause;
import io.skep.domain.protocol.PeerCall.CopyHistory;
import io.skep.domain.search.HistoryGap;
import io.skep.port.out.history.HistoryException;
import io.skep.port.out.history.HistoryFeed;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/// A store that writes at once, and keeps nothing but positions. A copy is its position.
final class ScriptedFeed implements HistoryFeed {
  /// Of the turns that were written, in order.
  final List<Long> written = new ArrayList<>();

  /// The positions up to which it was asked to write soon.
  final List<Long> pressed = new ArrayList<>();

  final List<HistoryGap> gaps = new ArrayList<>();
  List<HistoryGap> archiveGaps = List.of();
  final List<String> lostSegments = new ArrayList<>();
  long position;
  boolean isFull;
  boolean isBusy;
  private Consumer<HistoryException> failed;
  private long incoming;

  static byte[] copyAt(long position) {
    return ByteBuffer.allocate(Long.BYTES).putLong(position).array();
  }

  /// The writer finds the disk full.
  void fill() {
    isFull = true;
    failed.accept(full());
  }

  /// The writer falls behind.
  void overload() {
    isBusy = true;
    failed.accept(busy());
  }

  private static HistoryException busy() {
    return HistoryException.behind("its writer is busy");
  }

  private static HistoryException full() {
    return HistoryException.unavailable("the disk is full", null);
  }

  @Override
  public boolean isOpen() {
    return true;
  }

  @Override
  public long keepMs() {
    return 60_000;
  }

  @Override
  public CompletionStage<Stored> inspect(int partitionId) {
    if (isBusy) return CompletableFuture.failedStage(busy());
    return CompletableFuture.completedStage(
        new Stored(position, List.copyOf(gaps), List.of(), List.copyOf(lostSegments)));
  }

  @Override
  public CompletionStage<Void> abandonLostSegments(int partitionId) {
    lostSegments.clear();
    gaps.add(new HistoryGap(0, 1, 0, 0));
    return CompletableFuture.completedStage(null);
  }

  @Override
  public void resume(int partitionId, long after, Consumer<HistoryException> listener) {
    failed = listener;
  }

  @Override
  public void startAfter(int partitionId, long after, Backfill now) {
    gaps.add(new HistoryGap(position, after, 0, now.timeMs()));
    position = after;
  }

  @Override
  public void accept(
      int partitionId,
      long at,
      long timeMs,
      int logicVersion,
      List<Event> events,
      List<TurnCause> causes) {
    if (isFull || at <= position) return;
    written.add(at);
    position = at;
  }

  @Override
  public void writeSoon(int partitionId, long at) {
    pressed.add(at);
  }

  @Override
  public void awaitRoom(int partitionId) {}

  @Override
  public long writtenPosition(int partitionId) {
    return position;
  }

  @Override
  public List<HistoryGap> gaps(int partitionId) {
    return List.copyOf(gaps);
  }

  @Override
  public List<HistoryGap> archiveGaps(int partitionId) {
    return archiveGaps;
  }

  @Override
  public CompletionStage<Void> whenSecured(int partitionId, long at) {
    return isFull ? CompletableFuture.failedStage(full()) : CompletableFuture.completedStage(null);
  }

  @Override
  public boolean secure(int partitionId, long at) {
    return !isFull;
  }

  @Override
  public CompletionStage<byte[]> give(CopyHistory wanted, long at, int maxBytes) {
    return CompletableFuture.completedStage(wanted.offset() == 0 ? copyAt(position) : new byte[0]);
  }

  @Override
  public CompletionStage<Void> receive(int partitionId, long offset, byte[] piece) {
    if (piece.length > 0) {
      incoming = ByteBuffer.wrap(piece).getLong();
    } else {
      position = incoming;
      gaps.clear();
      lostSegments.clear();
    }
    return CompletableFuture.completedStage(null);
  }

  @Override
  public Copy copy(int partitionId) {
    return _ -> {};
  }

  @Override
  public void close(int partitionId) {}

  @Override
  public void delete(int partitionId) {}
}
