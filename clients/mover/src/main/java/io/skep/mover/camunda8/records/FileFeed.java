package io.skep.mover.camunda8.records;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import io.skep.api.ClientException;
import io.skep.api.Json;
import io.skep.mover.camunda8.records.Coverage.Mark;
import io.skep.mover.source.SavedFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Records as JSON lines, in files and directories, plain or by gzip. A line may also be a hit of
/// Elasticsearch, as tools that dump an index write it.
final class FileFeed implements Feed {
  private static final ObjectReader LINE =
      Json.MAPPER.reader().with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
  private static final Pattern PARTITION = Pattern.compile("\"partitionId\": ?(\\d{1,4})[,}]");
  private static final Pattern POSITION = Pattern.compile("\"position\": ?(\\d{1,18})[,}]");

  /// The partition and position that a truncated line still shows; 0 for a missing value.
  private record Cut(int partition, long position) {}

  private final List<String> locations;
  private final boolean allowsGaps;
  private final FileRanges ranges = new FileRanges();

  /// A crash cuts a line, and the exporter writes its record again. These have not come again yet.
  private final Map<Cut, String> cuts = new LinkedHashMap<>();

  FileFeed(List<String> locations, boolean allowsGaps) {
    this.locations = locations;
    this.allowsGaps = allowsGaps;
  }

  @Override
  public String name() {
    return "records in " + String.join(", ", locations);
  }

  @Override
  public void read(Consumer<JsonNode> records, Coverage coverage) {
    for (Path file : files()) {
      try {
        read(file, records);
      } catch (IOException e) {
        throw unreadable(file, e);
      }
    }
    cuts.forEach((cut, place) -> report(cut, place, coverage));
    ranges.report(coverage);
  }

  private void report(Cut cut, String place, Coverage coverage) {
    if (!allowsGaps)
      throw new ClientException(
          "Expected a record in %s, but the line is truncated or not JSON, and the record is not repeated. Use --allow-gaps to continue without it"
              .formatted(place));
    coverage.unreadable(cut.partition(), cut.position(), place);
  }

  private List<Path> files() {
    var files = new ArrayList<Path>();
    for (String location : locations) {
      Path path = Path.of(location);
      if (!Files.isDirectory(path)) {
        files.add(path);
        continue;
      }
      try (Stream<Path> all = Files.walk(path, FileVisitOption.FOLLOW_LINKS)) {
        all.filter(file -> Files.isRegularFile(file) && !isHidden(path.relativize(file)))
            .sorted()
            .forEach(files::add);
      } catch (IOException e) {
        throw unreadable(path, e);
      } catch (UncheckedIOException e) {
        throw unreadable(path, new IOException(e.getMessage(), e));
      }
    }
    return files;
  }

  private static boolean isHidden(Path relative) {
    for (Path step : relative) if (step.toString().startsWith(".")) return true;
    return false;
  }

  private void read(Path file, Consumer<JsonNode> records) throws IOException {
    var last = new HashMap<Integer, Long>();
    try (var lines = new BufferedReader(SavedFile.open(file), 1 << 16)) {
      long number = 0;
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        number++;
        if (line.isBlank()) continue;
        JsonNode record;
        try {
          record = unwrapped(LINE.readTree(line));
        } catch (JacksonException _) {
          noteCut(line, "%s, line %d".formatted(file, number), number);
          continue;
        }
        if (!Feed.isRecord(record)) throw foreign("%s, line %d".formatted(file, number));
        follow(record, last);
        records.accept(record);
      }
    }
    ranges.endFile();
  }

  private static JsonNode unwrapped(JsonNode line) {
    return line.has("_source") ? line.path("_source") : line;
  }

  private void follow(JsonNode record, Map<Integer, Long> last) {
    int partition = record.path("partitionId").asInt();
    long position = record.path("position").asLong();
    Long before = last.put(partition, position);
    if (!cuts.isEmpty()) {
      cuts.remove(new Cut(partition, position));
      // The exporter has begun again with records that it had written.
      if (before != null && position <= before) cuts.remove(new Cut(0, 0));
    }
    // Records with a sequence number reveal their gaps exactly.
    if (!record.has("sequence"))
      ranges.add(partition, new Mark(position, record.path("timestamp").asLong()));
  }

  private void noteCut(String line, String place, long number) {
    Matcher partition = PARTITION.matcher(line);
    Matcher position = POSITION.matcher(line);
    boolean isKnown = partition.find() && position.find();
    if (!isKnown && number == 1) throw foreign(place);
    cuts.putIfAbsent(
        isKnown
            ? new Cut(Integer.parseInt(partition.group(1)), Long.parseLong(position.group(1)))
            : new Cut(0, 0),
        place);
  }

  private static ClientException foreign(String place) {
    return new ClientException(
        "Expected one exported record per line, as JSON with partitionId, position, recordType, valueType and intent, but %s has something else"
            .formatted(place));
  }

  private static ClientException unreadable(Path file, IOException cause) {
    return new ClientException(
        "Expected to read records from %s, but %s".formatted(file, ClientException.reason(cause)),
        cause);
  }
}
