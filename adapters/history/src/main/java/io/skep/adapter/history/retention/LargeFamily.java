package io.skep.adapter.history.retention;

import io.skep.adapter.history.search.OpenSearch;
import io.skep.adapter.history.store.Contents;
import io.skep.adapter.history.store.ExpiredInstances;
import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.pack.Layout;
import io.skep.adapter.history.store.run.RunItem;
import io.skep.adapter.history.store.run.Runs;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/// A root instance in the runs that is large, together with the instances that it has called.
///
/// @param bytes an estimate
public record LargeFamily(
    long rootKey, String tenantId, String processId, boolean isRunning, long bytes) {

  /// Finds the families of at least some bytes, largest first. Reads the runs' indexes of
  /// instances.
  public static List<LargeFamily> find(Contents files, long leastBytes) {
    Runs runs = files.open().runs();
    var roots = new TreeMap<Long, Item>();
    for (long key : runs.largeInstances(leastBytes)) {
      Item instance = runs.find(Entity.PROCESS_INSTANCE, key);
      Item root = instance == null ? null : ExpiredInstances.deciding(instance, runs);
      if (root != null) roots.put(root.id(), root);
    }
    var search = new OpenSearch(files.live(), files.open());
    var found = new ArrayList<LargeFamily>();
    for (Item root : roots.values()) {
      long bytes = bytesOf(root.id(), runs);
      if (bytes < leastBytes) continue;
      found.add(
          new LargeFamily(
              root.id(),
              String.valueOf(search.value(root, ProcessInstanceFields.TENANT_ID)),
              String.valueOf(search.value(root, ProcessInstanceFields.PROCESS_DEFINITION_ID)),
              !root.has(Layout.END),
              bytes));
    }
    found.sort(Comparator.comparingLong(LargeFamily::bytes).reversed());
    return found;
  }

  private static long bytesOf(long root, Runs runs) {
    long[] bytes = {0};
    for (long key : runs.family(root)) {
      runs.allOf(
          key,
          item -> {
            bytes[0] += ((RunItem) item).bytes();
            return true;
          });
    }
    return bytes[0];
  }
}
