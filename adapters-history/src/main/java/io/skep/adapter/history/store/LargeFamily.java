package io.skep.adapter.history.store;

import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.segment.SegmentPlanner;
import io.skep.adapter.history.store.value.SharedTexts;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;

/// A root instance in the live file that is large, together with the instances that it has called.
///
/// @param bytes an estimate, which omits the free space in pages and the indexes of texts
public record LargeFamily(
    long rootKey, String tenantId, String processId, boolean isRunning, long bytes) {
  /// Few rows are larger than this, because large values are shared texts.
  private static final int LARGE_ROW_BYTES = 10_000;

  /// Finds the families of at least some bytes, largest first. Scans a few indexes of the live
  /// file.
  ///
  /// @param limit how many instances are measured for each way in which an instance can grow
  public static List<LargeFamily> find(Connection file, long leastBytes, int limit)
      throws SQLException {
    var texts = new SharedTexts(file);
    var roots = new TreeSet<>(texts.largestRoots(leastBytes / 2, limit));
    String most =
        "SELECT ifnull(rootProcessInstanceKey, id) FROM process_instance WHERE id IN (SELECT %2$s FROM %1$s"
            + " WHERE %2$s IS NOT NULL GROUP BY 1 HAVING count(*) >= %3$d ORDER BY count(*) DESC LIMIT %4$d)";
    long rows = leastBytes / LARGE_ROW_BYTES;
    for (String table : List.of("element_instance", "cause", "variable_value"))
      roots.addAll(
          Statements.numbers(file, most.formatted(table, "processInstanceKey", rows, limit)));
    roots.addAll(
        Statements.numbers(
            file, most.formatted("process_instance", "rootProcessInstanceKey", rows, limit)));
    var found = new ArrayList<LargeFamily>();
    for (long root : roots) {
      String family =
          "(SELECT id FROM process_instance WHERE id = %1$d OR rootProcessInstanceKey = %1$d)"
              .formatted(root);
      long bytes = new SegmentPlanner(file).rowBytes(family) + texts.bytesOfRoot(root);
      if (bytes < leastBytes) continue;
      Statements.query(
          file,
          "SELECT p.tenantId, p.processDefinitionId, i.endDate IS NULL FROM process_instance i JOIN place p ON p.id = i.place WHERE i.id = "
              + root,
          row ->
              found.add(
                  new LargeFamily(
                      root, row.getString(1), row.getString(2), row.getBoolean(3), bytes)));
    }
    found.sort(Comparator.comparingLong(LargeFamily::bytes).reversed());
    return found;
  }
}
