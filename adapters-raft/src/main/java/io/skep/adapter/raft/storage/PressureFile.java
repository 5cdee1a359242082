package io.skep.adapter.raft.storage;

import io.skep.disk.DurableFiles;
import io.skep.port.out.PressureMarker;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stores the [PressureMarker] in the file `pressure`.
public final class PressureFile implements PressureMarker {
  private static final Logger LOG = LoggerFactory.getLogger(PressureFile.class);
  private static final String EXITS = "exits";
  private static final String HELD = "held";
  private static final String END = "safeModeEndedAtMs.";

  private final Path file;

  /// @param directory of the logs, which this process has claimed
  public PressureFile(Path directory) {
    file = directory.resolve("pressure");
  }

  @Override
  public Optional<Note> read() {
    if (!Files.exists(file)) return Optional.empty();
    try {
      Properties found = MarkerFile.read(file);
      var ends = new TreeMap<Integer, Long>();
      for (String key : found.stringPropertyNames())
        if (key.startsWith(END))
          ends.put(
              Integer.valueOf(key.substring(END.length())), Long.valueOf(found.getProperty(key)));
      int exits = Math.max(0, Integer.parseInt(found.getProperty(EXITS, "")));
      return Optional.of(new Note(exits, ends, found.getProperty(HELD, "")));
    } catch (IOException | NumberFormatException e) {
      LOG.warn(
          "Cannot read '{}', so earlier exits do not lead to safe mode: {}", file, e.toString());
      return Optional.empty();
    }
  }

  @Override
  public void write(Note note) {
    var text = new StringBuilder();
    text.append(EXITS).append('=').append(note.exits()).append('\n');
    text.append(HELD).append('=').append(MarkerFile.escaped(note.held())).append('\n');
    note.safeModeEnds()
        .forEach((id, atMs) -> text.append(END).append(id).append('=').append(atMs).append('\n'));
    try {
      DurableFiles.write(file, text.toString().getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      LOG.warn("Cannot write '{}', so an exit may not lead to safe mode: {}", file, e.toString());
    }
  }

  @Override
  public void delete() {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      LOG.warn(
          "Cannot delete '{}', so any exit may count toward safe mode: {}", file, e.toString());
    }
  }
}
