package io.skep.mover.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.ClientException;
import io.skep.api.Json;
import io.skep.mover.source.Candidate;
import io.skep.mover.source.Deployment;
import io.skep.mover.source.ReleaseState;
import io.skep.mover.source.Resource;
import io.skep.mover.source.Scope;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FileSourceTest {
  private static final byte[] NO_TEXT = {(byte) 0xff, 0, 1};

  @TempDir Path directory;

  @Test
  void shouldReadWhatWasWrittenHoweverItWasSaved() throws IOException {
    String text = whole();
    for (byte[] saved :
        List.of(
            text.getBytes(UTF_8),
            ("\ufeff" + text.replace("\n", "\r\n")).getBytes(UTF_8),
            text.getBytes(UTF_16),
            compressed(text))) {
      try (var source = open(saved);
          var instances = source.instances();
          var document = source.document(Json.object().put("documentId", "d"))) {
        assertEquals(
            List.of(instance("1"), instance("2")),
            instances.map(each -> each.read().instance()).toList());
        assertArrayEquals(NO_TEXT, document.readAllBytes());
        List<Resource> files = source.deployments().getFirst().resources();
        assertEquals(Map.of("p", 3), files.getFirst().versions());
        assertArrayEquals(NO_TEXT, files.getLast().content());
        assertEquals(List.of(), source.losses());
      }
    }
  }

  @Test
  void shouldReadAWithheldVersionBeforeAnOlderOne() throws IOException {
    // given
    var text = new StringWriter();
    var out = new ExportWriter(text);
    for (int version : List.of(2, 1)) {
      var file = new Resource("p.bpmn", NO_TEXT, Map.of("p", version));
      out.deployment(new Deployment("t", List.of(file), version == 2 ? null : ReleaseState.PLAIN));
    }
    out.end();

    // when
    try (var source = open(text.toString().getBytes(UTF_8))) {
      // then
      assertEquals(
          List.of(true, false),
          source.deployments().stream().map(each -> each.release() == null).toList());
    }
  }

  @Test
  void shouldSayWhatToDoAboutAnotherEncoding() throws IOException {
    byte[] saved = whole().getBytes(ISO_8859_1);

    var refusal = assertThrows(ClientException.class, () -> open(saved));

    assertTrue(refusal.getMessage().endsWith("Save the file as UTF-8"), refusal.getMessage());
  }

  @Test
  @Tag("slow")
  void shouldRefuseAFileThatIsCutAtAnyByte() throws IOException {
    for (byte[] whole : List.of(whole().strip().getBytes(UTF_8), compressed(whole())))
      for (int length = 0; length < whole.length; length++) {
        byte[] cut = Arrays.copyOf(whole, length);

        var refusal = assertThrows(ClientException.class, () -> open(cut), "cut at " + length);

        assertTrue(refusal.getMessage().contains("in.jsonl"), refusal.getMessage());
      }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "\"id\":\"2\" | \"id\":\"1\" | line 3, $.id: Expected each instance once, but '1' is in line 2",
        "\"id\":\"2\", | | line 3, $.id: Expected the instance's ID",
        "\"id\":\"2\" | \"id\":\"2\",\"id\":\"3\" | line 3, column",
        "\"instances\":2 | \"instances\":3 | line 7, $.end.instances: Expected the number",
        "\"version\":1 | \"version\":2 | line 1, $.version: Expected 1",
        "\"p\":4 | \"p\":3 | line 6, $.deployment.files[0].versions: Expected versions in ascending order",
        "/wAB | ! | line 4, $.document.base64: Expected Base64",
        "\"format\" | \"valueType\" | line 1: Expected an instance, or the first line of skep instance export",
        "{\"format\" | <definitions/> | line 1, column",
        "\"documents\":1}} | \"documents\":1}} {} | line 7: Expected nothing after the end",
      })
  void shouldRefuseWithThePlace(String from, String to, String expected) throws IOException {
    int at = whole().indexOf(from);
    String text =
        whole().substring(0, at) + (to == null ? "" : to) + whole().substring(at + from.length());

    var refusal = assertThrows(ClientException.class, () -> open(text.getBytes(UTF_8)));

    assertTrue(refusal.getMessage().contains("in.jsonl, " + expected), refusal.getMessage());
  }

  @Test
  void shouldTakeBareInstancesAndSayThatNothingCountsThem() throws IOException {
    var array = Json.MAPPER.createArrayNode().add(instance("1")).add(instance("2"));

    try (var source = open(array.toPrettyString().getBytes(UTF_8));
        var instances = source.instances()) {
      assertEquals(List.of("1", "2"), instances.map(Candidate::id).toList());
      assertEquals(1, source.losses().size());
    }
  }

  @Test
  void shouldFindADoubleAmongManyInstances() throws IOException {
    var text = new StringBuilder();
    IntStream.rangeClosed(1, 1_000).forEach(id -> text.append(instance("i" + id)).append('\n'));
    text.append(instance("i17"));

    var refusal = assertThrows(ClientException.class, () -> open(text.toString().getBytes(UTF_8)));

    assertTrue(refusal.getMessage().matches(".*line 1001.*'i17' is in line 17 too"));
  }

  @Test
  @Tag("slow")
  void shouldReadOrRefuseWhateverIsDamaged() throws IOException {
    long first = Long.getLong("seed", Long.getLong("firstSeed", 1));
    byte[] whole = whole().getBytes(UTF_8);
    byte[] marks = "{}[]\",:\\\n0-e.ntÿ".getBytes(UTF_8);
    for (long seed = first; seed < first + Integer.getInteger("seeds", 200); seed++) {
      var random = new SplittableRandom(seed);
      byte[] damaged = whole.clone();
      for (int i = random.nextInt(1, 4); i > 0; i--)
        damaged[random.nextInt(damaged.length)] = marks[random.nextInt(marks.length)];
      String repeat = "repeat with -DfirstSeed=" + seed;

      try (var source = open(damaged);
          var instances = source.instances()) {
        assertEquals(source.count(), instances.map(Candidate::read).toList().size(), repeat);
      } catch (ClientException e) {
        assertTrue(e.getMessage().contains("in.jsonl, line "), e + ", " + repeat);
      } catch (RuntimeException e) {
        throw new AssertionError(repeat, e);
      }
    }
  }

  private FileSource open(byte[] content) throws IOException {
    Path file = directory.resolve("in.jsonl");
    Files.deleteIfExists(file);
    return FileSource.of(Files.write(file, content), Scope.ALL);
  }

  private static String whole() throws IOException {
    var text = new StringWriter();
    var out = new ExportWriter(text);
    out.instance(instance("1"));
    out.instance(instance("2"));
    out.document("d", NO_TEXT);
    var model = new Resource("p.bpmn", "<ä/>".getBytes(UTF_8), Map.of("p", 3));
    out.deployment(new Deployment("t", List.of(model, new Resource("logo.png", NO_TEXT))));
    out.deployment(new Deployment("t", List.of(new Resource("p.bpmn", NO_TEXT, Map.of("p", 4)))));
    out.end();
    return text.toString();
  }

  private static ObjectNode instance(String id) {
    ObjectNode instance = Json.object().put("formatVersion", 1).put("id", id);
    instance.putObject("process").put("id", "p");
    instance.putObject("variables").put("name", "Zoë\n");
    return instance;
  }

  private static byte[] compressed(String text) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var out = new GZIPOutputStream(bytes)) {
      out.write(text.getBytes(UTF_8));
    }
    return bytes.toByteArray();
  }
}
