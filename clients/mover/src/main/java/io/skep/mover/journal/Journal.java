package io.skep.mover.journal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.ClientException;
import io.skep.api.Json;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What a run has begun and not finished, such as an instance that it has suspended at the source.
/// A run that follows an interrupted one finishes it. Any thread may call.
///
/// The file has a line of JSON for each change. It is made with the first entry, and deleted at the
/// end if nothing is open.
public final class Journal implements AutoCloseable {
  private final @Nullable Path file;
  private final Map<String, Map<String, JsonNode>> open = new HashMap<>();
  private @Nullable FileChannel channel;

  private Journal(@Nullable Path file) {
    this.file = file;
  }

  /// One that nothing survives of.
  public static Journal inMemory() {
    return new Journal(null);
  }

  /// Opens one with what an earlier run has left open.
  ///
  /// @throws ClientException if it is no journal, or another run has it
  public static Journal at(Path file) {
    var journal = new Journal(file);
    try {
      if (Files.exists(file)) journal.load(journal.channel(file));
    } catch (IOException e) {
      journal.release();
      throw journal.unusable(e);
    } catch (ClientException e) {
      journal.release();
      throw e;
    }
    return journal;
  }

  /// The open entries of one kind, by their ids.
  public synchronized Map<String, JsonNode> entries(String kind) {
    return new LinkedHashMap<>(of(kind));
  }

  /// `null` if it is not open.
  public synchronized @Nullable JsonNode find(String kind, String id) {
    return of(kind).get(id);
  }

  /// Opens an entry or replaces it. It is on disk when the call returns.
  public void put(String kind, String id, JsonNode value) {
    write(kind, id, value.deepCopy());
  }

  /// Closes an entry. It is on disk when the call returns.
  public void remove(String kind, String id) {
    if (find(kind, id) != null) write(kind, id, null);
  }

  @Override
  public synchronized void close() {
    try {
      if (file != null && channel != null && open.values().stream().allMatch(Map::isEmpty))
        Files.deleteIfExists(file);
    } catch (IOException _) {
      // One without open entries does no harm.
    }
    release();
  }

  private void write(String kind, String id, @Nullable JsonNode value) {
    ObjectNode line = Json.object().put("kind", kind).put("id", id).set("open", value);
    try {
      FileChannel out;
      synchronized (this) {
        out = file == null ? null : channel(file);
        ByteBuffer bytes = UTF_8.encode(line + "\n");
        while (out != null && bytes.hasRemaining()) out.write(bytes);
        apply(line);
      }
      // Outside of the lock, so that one sync serves all who wait.
      if (out != null) out.force(false);
    } catch (IOException e) {
      throw unusable(e);
    }
  }

  private void apply(JsonNode line) {
    Map<String, JsonNode> entries = of(line.path("kind").asText());
    if (line.hasNonNull("open")) entries.put(line.path("id").asText(), line.get("open"));
    else entries.remove(line.path("id").asText());
  }

  private Map<String, JsonNode> of(String kind) {
    return open.computeIfAbsent(kind, _ -> new LinkedHashMap<>());
  }

  /// A last line without its end was never acted on, and is cut off.
  private void load(FileChannel in) throws IOException {
    var lines = new BufferedReader(new InputStreamReader(Channels.newInputStream(in), UTF_8));
    long size = in.size();
    long whole = 0;
    for (String text = lines.readLine(); text != null; text = lines.readLine()) {
      long end = whole + text.getBytes(UTF_8).length + 1;
      String begin = "{\"kind\":";
      if (end > size && (text.startsWith(begin) || begin.startsWith(text))) break;
      apply(parse(text));
      whole = end;
    }
    in.truncate(whole).position(whole);
  }

  private JsonNode parse(String text) {
    try {
      JsonNode line = Json.MAPPER.readTree(text);
      if (line.has("kind") && line.has("id") && line.has("open")) return line;
    } catch (JsonProcessingException _) {
      // Reported below.
    }
    throw new ClientException(
        "Expected a journal of skep instance import in '%s', but it has other content. Choose another file with --journal"
            .formatted(file));
  }

  private FileChannel channel(Path path) throws IOException {
    if (channel != null) return channel;
    Path directory = path.toAbsolutePath().getParent();
    if (directory != null && !Files.isDirectory(directory)) Files.createDirectories(directory);
    FileChannel opened = FileChannel.open(path, CREATE, READ, WRITE);
    try {
      if (opened.tryLock() != null) {
        channel = opened;
        return opened;
      }
    } catch (OverlappingFileLockException _) {
      // By this process.
    }
    opened.close();
    throw new ClientException.Unavailable(
        "Expected to be the only import from this source, but another import is using the journal '%s'"
            .formatted(path),
        null);
  }

  private void release() {
    try {
      if (channel != null) channel.close();
    } catch (IOException _) {
      // All of it is synced.
    }
  }

  private ClientException unusable(IOException failure) {
    return new ClientException.Unavailable(
        "Expected to keep a journal in '%s', but %s. Choose another file with --journal"
            .formatted(file, ClientException.reason(failure)),
        failure);
  }
}
