package io.skep.adapter.history.index;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.engine.process.job.JobEvent.JobFailed;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonArray;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Keeps the last failures of a job as a JSON array: see [io.skep.domain.view.JobFields#FAILURES].
final class LastFailures {
  private static final int MOST = 10;

  /// In characters. The job's `errorMessage` contains the last message in full.
  private static final int LONGEST_MESSAGE = 300;

  private LastFailures() {}

  /// @param before the previous failures, or `null` if there were none
  static String with(@Nullable String before, JobFailed failed, long timeMs) {
    var all = new StringBuilder("[");
    if (before != null) {
      byte[] array = before.getBytes(UTF_8);
      int size = JsonArray.size(array);
      int from = size < MOST ? 1 : JsonArray.endOf(array, size - MOST) + 1;
      all.append(new String(array, from, array.length - 1 - from, UTF_8)).append(',');
    }
    all.append("{\"time\":\"").append(Instant.ofEpochMilli(timeMs));
    all.append("\",\"retries\":").append(failed.retries()).append(",\"message\":");
    Json.appendQuoted(all, cut(failed.errorMessage()));
    return all.append("}]").toString();
  }

  private static String cut(String message) {
    if (message.length() <= LONGEST_MESSAGE) return message;
    boolean splitsPair = Character.isHighSurrogate(message.charAt(LONGEST_MESSAGE - 1));
    return message.substring(0, LONGEST_MESSAGE - (splitsPair ? 1 : 0)) + "...";
  }
}
