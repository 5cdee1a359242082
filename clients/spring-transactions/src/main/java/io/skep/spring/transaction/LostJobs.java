package io.skep.spring.transaction;

import io.skep.api.model.HistoryStatus;
import io.skep.api.model.Job;
import io.skep.api.model.ProcessInstance;
import io.skep.spring.client.SkepClient;
import io.skep.spring.client.SkepException;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/// Finds the result of a job that has committed, and that Skep has lost in a restore.
///
/// Each job has a second inbox entry, whose ID is a hash of its instance, element and variables,
/// followed by its key. An entry with the same hash belongs either to an earlier pass through the
/// element, which Skep's history still has, or to a lost job. Each lost job is matched once, oldest
/// first, so the passes of a loop get their own results. In doubt, nothing matches.
final class LostJobs {
  private static final Log LOG = LogFactory.getLog(Inbox.class);
  private static final int HASH_CHARS = 17;
  private static final int PARTITION_SHIFT = 51;

  /// Keys jump at a restore by a million for each second since the previous one. Nearer jobs are
  /// not lost, so a loop does not have to ask Skep about its earlier passes.
  private static final long LEAST_KEY_JUMP = 1 << 20;

  private final Tables tables;
  private final SkepClient client;

  LostJobs(Tables tables, SkepClient client) {
    this.tables = tables;
    this.client = client;
  }

  /// Returns the ID of a job's second entry.
  static String entryIdOf(JobIdentity job) {
    return entryId(job, job.jobKey());
  }

  private static String entryId(JobIdentity job, long jobKey) {
    return job.hashWithoutKey().substring(0, HASH_CHARS)
        + String.format(Locale.ROOT, "%019d", jobKey);
  }

  /// Returns the result of the lost job that this one repeats, or null if there is none. The
  /// current transaction deletes the lost job's entry.
  ///
  /// @param startedMs as in the inbox's entries
  /// @throws SkepException if Skep is unavailable
  @Nullable Command takeResult(JobIdentity job, long startedMs) {
    if (job.jobKey() < LEAST_KEY_JUMP || (startedMs == 0 && !job.isUnique())) return null;
    var byKey = new TreeMap<Long, String>();
    String last = entryId(job, job.jobKey() - LEAST_KEY_JUMP);
    for (String id : tables.entriesBetween(entryId(job, 0), last, startedMs))
      byKey.put(Long.valueOf(id.substring(HASH_CHARS)), id);
    if (byKey.isEmpty()) return null;
    for (long key : lostOf(List.copyOf(byKey.keySet()), job)) {
      String id = entryId(job, key);
      Row row = tables.rowOfEntry(id);
      if (row == null || !tables.deleteEntry(id)) continue;
      LOG.info(
          "The job %d gets the result of the job %d, which Skep has lost in a restore"
              .formatted(job.jobKey(), key));
      Command result = row.command();
      return result.at(result.path.replace("/" + key + "/", "/" + job.jobKey() + "/"));
    }
    return null;
  }

  private List<Long> lostOf(List<Long> keys, JobIdentity job) {
    var unknown = new ArrayList<>(keys);
    // If the history does not show this job either, the application may not read the instance.
    unknown.add(job.jobKey());
    try {
      Map<String, ?> filter =
          Map.of(
              "processInstanceKey", Long.toString(job.processInstanceKey()),
              "jobKey", Map.of("$in", unknown.stream().map(String::valueOf).toList()));
      client
          .search("jobs", filter)
          .forEach(each -> unknown.remove(Long.valueOf(new Job(each).jobKey())));
      if (unknown.isEmpty() || (!unknown.contains(job.jobKey()) && hasWholeHistory(job)))
        return Collections.unmodifiableList(unknown);
    } catch (SkepException e) {
      if (e.isTransient() && !e.hasCode("HISTORY_DISABLED")) throw e;
    }
    LOG.warn(
        "Cannot check whether the job %d repeats one that Skep has lost in a restore, because the history of its instance is incomplete or not readable. Its code runs"
            .formatted(job.jobKey()));
    return List.of();
  }

  private boolean hasWholeHistory(JobIdentity job) {
    long key = job.processInstanceKey();
    var instance = new ProcessInstance(client.get("/v2/process-instances/" + key));
    if (!instance.hasStartDate()) return false;
    OffsetDateTime start = OffsetDateTime.parse(instance.startDate());
    return new HistoryStatus(client.get("/v2/history/status"))
        .partitions().stream()
            .filter(each -> each.partitionId() == (key >> PARTITION_SHIFT))
            .anyMatch(
                each ->
                    each.gaps().stream()
                        .allMatch(gap -> OffsetDateTime.parse(gap.to()).isBefore(start)));
  }
}
