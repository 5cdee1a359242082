package io.skep.bootstrap.replay.recorder;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/// The log entries of one scenario, and what a release has computed for them. A release's logs are
/// one compressed text file, with tabs between the fields of a line.
///
/// @param partitionCount how many partitions the cluster began with
/// @param eventTypes the names of all events that the release has
/// @param entries of all partitions, in the order in which they ran
public record RecordedLog(
    String title, int partitionCount, Set<String> eventTypes, List<Entry> entries) {

  /// A log entry as the release's codec has written it, and its results.
  @SuppressWarnings("ArrayRecordComponent") // Never compared by equals.
  public record Entry(int partitionId, byte[] bytes, List<Result> results) {}

  /// Reads the logs of a release.
  public static List<RecordedLog> readAll(InputStream in) throws IOException {
    var logs = new ArrayList<RecordedLog>();
    Set<String> eventTypes = Set.of();
    try (var text = new GZIPInputStream(in)) {
      for (String line : new String(text.readAllBytes(), UTF_8).lines().toList()) {
        String[] fields = line.split("\t", -1);
        switch (fields[0]) {
          case "events" -> eventTypes = Set.of(fields[1].split(" "));
          case "log" -> {
            int partitionCount = Integer.parseInt(fields[1]);
            logs.add(new RecordedLog(fields[2], partitionCount, eventTypes, new ArrayList<>()));
          }
          case "entry" -> {
            byte[] bytes = URLDecoder.decode(fields[2], ISO_8859_1).getBytes(ISO_8859_1);
            var entry = new Entry(Integer.parseInt(fields[1]), bytes, new ArrayList<>());
            logs.getLast().entries.add(entry);
          }
          default -> logs.getLast().entries.getLast().results.add(Result.parse(fields));
        }
      }
    }
    return logs;
  }

  static void writeAll(List<RecordedLog> logs, OutputStream file) throws IOException {
    try (var out = new OutputStreamWriter(new GZIPOutputStream(file), UTF_8)) {
      out.write("events\t" + String.join(" ", new TreeSet<>(logs.getFirst().eventTypes)) + "\n");
      for (RecordedLog log : logs) {
        out.write("log\t" + log.partitionCount + "\t" + log.title + "\n");
        for (Entry entry : log.entries) {
          String bytes = URLEncoder.encode(new String(entry.bytes, ISO_8859_1), ISO_8859_1);
          out.write("entry\t" + entry.partitionId + "\t" + bytes + "\n");
          for (Result result : entry.results) out.write(result + "\n");
        }
      }
    }
  }
}
