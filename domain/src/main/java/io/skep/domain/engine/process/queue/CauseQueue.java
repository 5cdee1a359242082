package io.skep.domain.engine.process.queue;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.process.element.HeldSteps;
import io.skep.domain.engine.process.variable.PendingResults;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/// The causes that wait in a root instance, in the order of their moments. Immutable.
///
/// Queues share their array, so that adding a last cause and removing the first copy nothing. A
/// queue writes only to a slot that no other queue has used.
public final class CauseQueue {
  public static final CauseQueue EMPTY = new CauseQueue(new QueuedCause[0], 0, 0, 0);

  private final QueuedCause[] causes;
  private final int from;
  private final int to;
  private final long bytes;

  private CauseQueue(QueuedCause[] causes, int from, int to, long bytes) {
    this.causes = causes;
    this.from = from;
    this.to = to;
    this.bytes = bytes;
  }

  /// A queue of causes that are ordered by their moments.
  public static CauseQueue of(List<QueuedCause> ordered) {
    if (ordered.isEmpty()) return EMPTY;
    long bytes = ordered.stream().mapToLong(QueuedCause::bytes).sum();
    return new CauseQueue(ordered.toArray(QueuedCause[]::new), 0, ordered.size(), bytes);
  }

  public boolean isEmpty() {
    return from == to;
  }

  /// The sum of [QueuedCause#bytes].
  public long bytes() {
    return bytes;
  }

  /// The causes, the next one first.
  public List<QueuedCause> all() {
    return Collections.unmodifiableList(Arrays.asList(causes).subList(from, to));
  }

  /// Adds a cause behind all that are not later.
  public CauseQueue with(QueuedCause cause) {
    int at = to;
    while (at > from && causes[at - 1].moment().isAfter(cause.moment())) at--;
    if (at == to && to < causes.length && causes[to] == null) {
      causes[to] = cause;
      return new CauseQueue(causes, from, to + 1, bytes + cause.bytes());
    }
    int size = to - from + 1;
    var copy = new QueuedCause[size + size / 2];
    System.arraycopy(causes, from, copy, 0, at - from);
    copy[at - from] = cause;
    System.arraycopy(causes, at, copy, at - from + 1, to - at);
    return new CauseQueue(copy, 0, size, bytes + cause.bytes());
  }

  public CauseQueue withoutFirst() {
    return to - from == 1
        ? EMPTY
        : new CauseQueue(causes, from + 1, to, bytes - causes[from].bytes());
  }

  /// The steps of all causes form one list, in which each large value is stored once.
  public byte[] toBytes() {
    var out = new StateWriter();
    PendingResults.writeAll(
        all().stream().flatMap(cause -> cause.steps().stream()).toList(), true, out);
    for (QueuedCause cause : all())
      out.writeLong(cause.moment().atMs())
          .writeLong(cause.moment().key())
          .writeBoolean(cause.moment().isAfterKey())
          .writeLong(cause.bytes())
          .writeInt(cause.steps().size());
    return out.toBytes();
  }

  /// Reads what [#toBytes] has written.
  public static CauseQueue of(byte[] bytes) {
    var in = new StateReader(bytes);
    List<Command> steps = HeldSteps.read(in).commands();
    var causes = new ArrayList<QueuedCause>();
    for (int at = 0; !in.atEnd(); at += causes.getLast().steps().size()) {
      var moment = new Moment(in.readLong(), in.readLong(), in.readBoolean());
      long size = in.readLong();
      causes.add(new QueuedCause(moment, List.copyOf(steps.subList(at, at + in.readInt())), size));
    }
    return of(causes);
  }
}
