package io.skep.mover.camunda8.records;

import io.skep.mover.camunda8.records.Coverage.Mark;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Finds files of records that are missing. Positions have holes wherever an exporter leaves
/// records out, so a hole between two files counts only if it is far larger than any within one.
final class FileRanges {
  /// A partition does some things of its own when it begins or gets a leader.
  private static final long HARMLESS_POSITIONS = 16;

  private static final class Range {
    Mark first;
    Mark last;

    Range(Mark only) {
      first = only;
      last = only;
    }
  }

  private final Map<Integer, Range> ofFile = new HashMap<>();
  private final Map<Integer, List<Range>> all = new TreeMap<>();
  private long largestHole;

  void add(int partition, Mark mark) {
    Range range = ofFile.computeIfAbsent(partition, _ -> new Range(mark));
    if (mark.position() < range.first.position()) range.first = mark;
    if (mark.position() <= range.last.position()) return;
    largestHole = Math.max(largestHole, mark.position() - range.last.position() - 1);
    range.last = mark;
  }

  void endFile() {
    ofFile.forEach(
        (partition, range) -> all.computeIfAbsent(partition, _ -> new ArrayList<>()).add(range));
    ofFile.clear();
  }

  void report(Coverage coverage) {
    all.forEach((partition, ranges) -> report(partition, ranges, coverage));
  }

  private void report(int partition, List<Range> ranges, Coverage coverage) {
    long harmless = Math.max(2 * largestHole, HARMLESS_POSITIONS);
    ranges.sort(Comparator.comparingLong(range -> range.first.position()));
    Mark reached = ranges.getFirst().first;
    if (reached.position() > harmless + 1) coverage.beginsLate(partition, reached);
    for (Range range : ranges) {
      if (range.first.position() - reached.position() - 1 > harmless)
        coverage.missing(partition, "", reached, range.first);
      if (range.last.position() > reached.position()) reached = range.last;
    }
  }
}
