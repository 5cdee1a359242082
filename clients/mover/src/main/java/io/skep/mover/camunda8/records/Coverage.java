package io.skep.mover.camunda8.records;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/// Detects missing records. It uses the `sequence` with which the Elasticsearch exporter numbers
/// the records of each partition and value type, the keys of partitions that have no records, and
/// the reports of a [Feed]. Any thread may query it after [#finish].
final class Coverage {
  private static final String STEPS = "PROCESS_INSTANCE";
  private static final int MAX_NAMED_GAPS = 5;

  /// The value types that make up the state of an instance.
  private static final Set<String> OF_INSTANCES =
      Set.of(
          STEPS,
          "VARIABLE",
          "JOB",
          "USER_TASK",
          "TIMER",
          "INCIDENT",
          "PROCESS_MESSAGE_SUBSCRIPTION",
          "SIGNAL_SUBSCRIPTION",
          "PROCESS_EVENT",
          "MULTI_INSTANCE");

  private static final Set<String> OF_OTHERS =
      Set.of(
          "MESSAGE",
          "MESSAGE_START_EVENT_SUBSCRIPTION",
          "PROCESS",
          "DECISION_REQUIREMENTS",
          "FORM",
          "RESOURCE");

  /// Where and when a record was written.
  record Mark(long position, long timeMs) {
    @Override
    public String toString() {
      return "position %d (%s)".formatted(position, Instant.ofEpochMilli(timeMs));
    }
  }

  /// @param partition 0 for any
  /// @param type empty for all
  /// @param end the first record behind it
  /// @param isLeading whether it reaches back to the beginning of the partition
  private record Gap(int partition, String type, Mark end, boolean isLeading, String text) {}

  private record Series(int partition, String type) {}

  /// Records whose counters follow each other.
  private record Stretch(Mark first, long lastCounter, Mark last) {}

  private final Map<Series, TreeMap<Long, Stretch>> counted = new HashMap<>();
  private final SortedSet<Integer> partitions = new TreeSet<>();
  private final List<Gap> gaps = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private int highestPartition;

  /// Takes notice of any record, also of a command.
  ///
  /// @param sequence 0 if it has none
  void see(Event record, long sequence) {
    partitions.add(record.partition());
    highestPartition = Math.max(highestPartition, record.partition());
    if (sequence > 0 && (OF_INSTANCES.contains(record.type()) || OF_OTHERS.contains(record.type())))
      count(record, sequence & ((1L << Event.COUNTER_BITS) - 1));
  }

  /// An event has named a partition.
  void named(int partition) {
    highestPartition = Math.max(highestPartition, partition);
  }

  private void count(Event record, long counter) {
    var stretches =
        counted.computeIfAbsent(
            new Series(record.partition(), record.type()), _ -> new TreeMap<>());
    var before = stretches.floorEntry(counter);
    if (before != null && before.getValue().lastCounter() >= counter) return;
    var mark = new Mark(record.position(), record.timeMs());
    Stretch after = stretches.remove(counter + 1);
    Stretch joined =
        after == null
            ? new Stretch(mark, counter, mark)
            : new Stretch(mark, after.lastCounter(), after.last());
    if (before == null || before.getValue().lastCounter() + 1 < counter)
      stretches.put(counter, joined);
    else
      stretches.put(
          before.getKey(),
          new Stretch(before.getValue().first(), joined.lastCounter(), joined.last()));
  }

  /// @param type empty for all
  void missing(int partition, String type, Mark after, Mark before) {
    String text =
        "%s of partition %d are missing between %s and %s"
            .formatted(records(type), partition, after, before);
    gaps.add(new Gap(partition, type, before, false, text));
  }

  void beginsLate(int partition, Mark first) {
    beginsLate(partition, "", first);
  }

  private void beginsLate(int partition, String type, Mark first) {
    String text =
        "%s of partition %d are missing before %s".formatted(records(type), partition, first);
    gaps.add(new Gap(partition, type, first, true, text));
  }

  /// @param partition 0 if neither it nor the position is known
  void unreadable(int partition, long position, String place) {
    var end = new Mark(partition == 0 ? Long.MAX_VALUE : position, 0);
    gaps.add(new Gap(partition, "", end, false, "The record in %s is truncated".formatted(place)));
  }

  /// @param sentence for [#losses]
  void warn(String sentence) {
    warnings.add(sentence);
  }

  private static String records(String type) {
    return type.isEmpty() ? "Records" : type + " records";
  }

  /// All records have been seen.
  void finish() {
    counted.forEach(this::findGaps);
    counted.clear();
    gaps.sort(
        Comparator.comparingInt(Gap::partition)
            .thenComparingLong(gap -> gap.end().position())
            .thenComparing(Gap::type));
  }

  private void findGaps(Series series, SortedMap<Long, Stretch> stretches) {
    Stretch before = null;
    for (var next : stretches.entrySet()) {
      Mark first = next.getValue().first();
      if (before != null) missing(series.partition(), series.type(), before.last(), first);
      else if (next.getKey() > 1) beginsLate(series.partition(), series.type(), first);
      before = next.getValue();
    }
  }

  boolean isEmpty() {
    return partitions.isEmpty();
  }

  List<Integer> missingPartitions() {
    return IntStream.rangeClosed(1, highestPartition)
        .filter(partition -> !partitions.contains(partition))
        .boxed()
        .toList();
  }

  /// The gaps in which records of an instance may have been.
  ///
  /// @param begin its first record
  List<String> gapsSince(int partition, Mark begin) {
    return since(partition, begin).stream()
        .filter(gap -> !isRetention(gap))
        .limit(MAX_NAMED_GAPS)
        .map(Gap::text)
        .toList();
  }

  /// Gaps that a retention rule has made. They most likely end before the instance has begun, but
  /// the first record that is left of a rare value type does not prove it.
  List<String> unlikelyGapsSince(int partition, Mark begin) {
    return since(partition, begin).stream()
        .filter(gap -> isRetention(gap) && day(gap.end()) > day(begin))
        .map(Gap::text)
        .toList();
  }

  private List<Gap> since(int partition, Mark begin) {
    return gaps.stream()
        .filter(gap -> gap.partition() == 0 || gap.partition() == partition)
        .filter(gap -> gap.type().isEmpty() || OF_INSTANCES.contains(gap.type()))
        .filter(gap -> gap.end().position() > begin.position())
        .toList();
  }

  private boolean isRetention(Gap gap) {
    return gap.isLeading()
        && gaps.stream()
            .anyMatch(
                other ->
                    other.isLeading()
                        && other.partition() == gap.partition()
                        && other.type().equals(STEPS));
  }

  /// An index has the records of one day.
  private static long day(Mark mark) {
    return TimeUnit.MILLISECONDS.toDays(mark.timeMs());
  }

  /// What may be lost without any instance that could be named for it.
  List<String> losses() {
    var losses = new ArrayList<>(warnings);
    for (int partition : missingPartitions())
      losses.add(
          "There are no records of partition %d: its instances and buffered messages are not imported"
              .formatted(partition));
    for (Gap gap : gaps) {
      if (gap.type().isEmpty() || gap.type().equals(STEPS))
        losses.add(gap.text() + ": an instance that has all its records there is not seen");
      else if (OF_OTHERS.contains(gap.type())) losses.add(gap.text());
    }
    return losses;
  }
}
