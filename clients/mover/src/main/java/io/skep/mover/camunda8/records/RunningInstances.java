package io.skep.mover.camunda8.records;

import io.skep.mover.camunda8.records.Spool.Entry;
import io.skep.mover.camunda8.records.Spool.Span;
import io.skep.mover.source.Scope;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/// The events of the instances that have not ended, on disk. Memory holds five numbers of each. Any
/// thread may use it.
final class RunningInstances {
  private static final int KEY = 0;
  private static final int PARENT = 1;
  private static final int DEFINITION = 2;
  private static final int FROM = 3;
  private static final int TO = 4;
  private static final int WIDTH = 5;

  /// @param parentKey 0 or less if no other has called it
  /// @param definitionKey of the model that it has now
  record Instance(long key, long parentKey, long definitionKey, Span events) {}

  /// An event of an instance for each model that one has now, by the model's key.
  final Map<Long, Event> models = new HashMap<>();

  private final Spool spool;
  private final BitSet wanted = new BitSet();

  /// In the order of their keys.
  private long[] rows = new long[WIDTH * 1024];

  private int size;
  private long withoutSteps;

  RunningInstances(Sorter sorted, Spool spool, Scope scope) {
    this.spool = spool;
    for (Entry first = sorted.peek(); first != null; first = sorted.peek()) {
      long key = first.owner();
      if (first.partition() != Intake.END_MARK) keep(key, sorted, scope);
      else sorted.skip(key);
    }
    spool.flush();
  }

  private void keep(long key, Sorter sorted, Scope scope) {
    long from = spool.size();
    Event last = null;
    boolean hasWork = false;
    for (Entry entry = sorted.take(key); entry != null; entry = sorted.take(key)) {
      spool.append(entry);
      Event event = Event.fromBytes(entry.content());
      if (event.type().equals("PROCESS_INSTANCE") && event.number("processInstanceKey") == key) {
        // Only the process' own records are sure to name its caller.
        if (last == null || event.isOfProcess()) last = event;
      } else {
        hasWork |= event.intent().equals("CREATED") || event.intent().equals("UPDATED");
      }
    }
    if (last == null) {
      if (hasWork) withoutSteps++;
      return;
    }
    long definitionKey = last.number("processDefinitionKey");
    models.putIfAbsent(definitionKey, last);
    wanted.set(
        size, scope.includes(last.text("bpmnProcessId"), last.tenantId(), Long.toString(key)));
    if (WIDTH * size == rows.length) rows = Arrays.copyOf(rows, 2 * rows.length);
    long[] row = {key, last.number("parentProcessInstanceKey"), definitionKey, from, spool.size()};
    System.arraycopy(row, 0, rows, WIDTH * size++, WIDTH);
  }

  /// How many instances have records, but none of their elements.
  long withoutSteps() {
    return withoutSteps;
  }

  /// The keys of those in the scope that no running one has called.
  LongStream roots() {
    IntStream outermost = wanted.stream().filter(i -> find(rows[WIDTH * i + PARENT]) == null);
    return outermost.mapToLong(i -> rows[WIDTH * i + KEY]);
  }

  /// `null` if it has ended, or has no records.
  @Nullable Instance find(long key) {
    for (int low = 0, high = size - 1; low <= high; ) {
      int middle = (low + high) >>> 1;
      int at = WIDTH * middle;
      if (rows[at + KEY] < key) low = middle + 1;
      else if (rows[at + KEY] > key) high = middle - 1;
      else
        return new Instance(
            key,
            rows[at + PARENT],
            rows[at + DEFINITION],
            new Span(rows[at + FROM], rows[at + TO]));
    }
    return null;
  }

  Iterable<Event> events(Instance instance) {
    return () -> {
      Iterator<Entry> entries = spool.read(instance.events());
      return new Iterator<>() {
        @Override
        public boolean hasNext() {
          return entries.hasNext();
        }

        @Override
        public Event next() {
          return Event.fromBytes(entries.next().content());
        }
      };
    };
  }
}
