package io.skep.adapter.raft.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.port.out.PressureMarker.Note;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PressureFileTest {
  @TempDir Path directory;

  @Test
  void shouldKeepANoteUntilItIsDeleted() {
    var note = new Note(2, Map.of(1, 0L, 3, 7L), "process 'a\\b\nexits=9'");

    new PressureFile(directory).write(note);
    assertEquals(Optional.of(note), new PressureFile(directory).read());

    new PressureFile(directory).delete();
    assertEquals(Optional.empty(), new PressureFile(directory).read());
  }

  @Test
  void shouldIgnoreADamagedFile() throws IOException {
    Files.writeString(directory.resolve("pressure"), "exits=many");

    assertEquals(Optional.empty(), new PressureFile(directory).read());
  }
}
