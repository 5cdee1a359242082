package io.skep.mover.journal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.TextNode;
import io.skep.api.ClientException;
import io.skep.mover.journal.KeyTable.Row;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The two files that outlast a run.
class JournalTest {
  private static final TextNode VALUE = TextNode.valueOf("ü");

  @TempDir Path directory;

  @Test
  void shouldKeepWhatIsOpenAndGoWhenNothingIs() {
    Path file = directory.resolve("new/journal");
    try (var journal = Journal.at(file)) {
      journal.put("k", "1", VALUE);
      journal.put("k", "2", VALUE);
      journal.remove("k", "1");
    }

    try (var journal = Journal.at(file)) {
      assertEquals(Map.of("2", VALUE), journal.entries("k"));
      journal.remove("k", "2");
    }

    assertFalse(Files.exists(file));
  }

  @Test
  void shouldDropALastLineThatIsCut() throws IOException {
    Path file = directory.resolve("journal");
    try (var journal = Journal.at(file)) {
      journal.put("k", "1", VALUE);
      journal.put("k", "2", VALUE);
    }
    byte[] whole = Files.readAllBytes(file);
    // In the last of these, within a character.
    for (int length : new int[] {whole.length / 2 + 2, whole.length - 1, whole.length - 4}) {
      Files.write(file, Arrays.copyOf(whole, length));

      try (var journal = Journal.at(file)) {
        journal.put("k", "3", VALUE);
      }

      try (var journal = Journal.at(file)) {
        assertEquals(Map.of("1", VALUE, "3", VALUE), journal.entries("k"));
      }
    }
  }

  @Test
  void shouldRefuseASecondRun() {
    Path file = directory.resolve("journal");
    try (var journal = Journal.at(file)) {
      journal.put("k", "1", VALUE);

      var refusal = assertThrows(ClientException.class, () -> Journal.at(file));

      assertTrue(refusal.getMessage().contains("another import is using the journal"));
    }
  }

  @Test
  void shouldLeaveAFileOfSomethingElseAlone() throws IOException {
    Path file = Files.writeString(directory.resolve("notes"), "milk");

    assertThrows(ClientException.class, () -> Journal.at(file));
    assertThrows(ClientException.class, () -> KeyTable.at(file));

    assertEquals("milk", Files.readString(file));
  }

  @Test
  void shouldContinueATableThatIsCutWithoutADouble() throws IOException {
    Path file = directory.resolve("keys.csv");
    var rows = List.of(new Row("JOB", "a,\"b\"", "1"), new Row("JOB", "c", "234"));
    String whole = "type,sourceId,key\nJOB,\"a,\"\"b\"\"\",1\nJOB,c,234\n";
    for (int length : new int[] {0, whole.length() - 2, whole.length()}) {
      Files.write(file, Arrays.copyOf(whole.getBytes(UTF_8), length));

      try (var table = KeyTable.at(file)) {
        table.add(rows);
      }

      assertEquals(whole, Files.readString(file));
    }
  }
}
