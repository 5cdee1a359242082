package io.skep.adapter.rest.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.access.caller.Caller;
import io.skep.domain.limit.Limit;
import io.skep.http.Problem;
import io.skep.http.RequestHead;
import io.skep.port.in.TenantScope;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FormStreamTest {
  private static final String TYPE = "multipart/form-data; boundary=\"x\"";
  private static final byte[] FORM =
      """
      --x
      Content-Disposition: form-data; name="a"
      X-Note: Grüße

      one
      --x
      content-disposition: form-data; name=b; filename="c; d, ä.txt"


      --x
      Content-Disposition: form-data; name=e; filename="=?utf-8?B?w6QudHh0?="; filename*=utf-8''%C3%A4.txt

      --y
      --x--"""
          .replace("\n", "\r\n")
          .getBytes(UTF_8);

  private static List<String> read(String type, byte[] body) {
    var form =
        new FormStream(
            new Request(
                RequestHead.of("POST", "/", _ -> type),
                Map.of(),
                Map.of(),
                body,
                Caller.ANYBODY,
                TenantScope.OFF));
    var parts = new ArrayList<String>();
    for (FormStream.Item part; (part = form.next()) != null; ) {
      String text = new String(part.bytes(1_000), UTF_8);
      String note = part.headers().get("x-note");
      parts.add("%s|%s|%s|%s".formatted(part.name(), part.fileName(), note, text));
    }
    return parts;
  }

  @Test
  void shouldGiveNamesHeadersAndContents() {
    assertEquals(
        List.of("a|null|Grüße|one", "b|c; d, ä.txt|null|", "e|ä.txt|null|--y"), read(TYPE, FORM));
  }

  /// The Java client writes the headers of parts in ISO 8859-1.
  @Test
  void shouldReadHeadersInEitherEncoding() {
    String form =
        """
        --x
        Content-Disposition: form-data; name=a; filename="Prüfung à Å.bpmn"
        X-Note: Grüße

        one
        --x--
        """
            .replace("\n", "\r\n");
    for (byte[] body : List.of(form.getBytes(ISO_8859_1), form.getBytes(UTF_8))) {
      assertEquals(List.of("a|Prüfung à Å.bpmn|Grüße|one"), read(TYPE, body));
      assertEquals("Prüfung à Å.bpmn", whole(body).getFirst().fileName());
    }
  }

  @Test
  void shouldKeepOtherScriptsInAFormThatIsReadAtOnce() {
    String form =
        """
        --x
        Content-Disposition: form-data; name=a; filename="日本.bpmn"

        1
        --x
        Content-Disposition: form-data; name=a; filename*=utf-8''%E6%97%A5%C3%A4

        2
        --x
        Content-Disposition: form-data; name=b

        日本
        --x--
        """
            .replace("\n", "\r\n");

    List<Part> parts = whole(form.getBytes(UTF_8));

    assertEquals("日本.bpmn", parts.get(0).fileName());
    assertEquals("日ä", parts.get(1).fileName());
    assertEquals("日本", parts.get(2).text());
  }

  @Test
  void shouldRefuseAFormThatIsCutOff() {
    for (int length = "--x\r\n".length(); length < FORM.length; length++) {
      byte[] cut = Arrays.copyOf(FORM, length);
      assertThrows(Problem.class, () -> read(TYPE, cut), "at " + length);
    }
  }

  @Test
  void shouldRefuseAFormWithoutABoundary() {
    assertThrows(Problem.class, () -> read("multipart/form-data", FORM));
    assertThrows(Problem.class, () -> read("application/json", FORM));
  }

  @Test
  void shouldReadOrRefuseAnyBytes() {
    long seed = Long.getLong("seed", Long.getLong("firstSeed", System.nanoTime()));
    var random = new SplittableRandom(seed);
    for (int i = 0; i < 2_000; i++) {
      byte[] form = FORM.clone();
      for (int j = 0; j < 3; j++) form[random.nextInt(form.length)] = (byte) random.nextInt(128);
      try {
        assertTrue(read(TYPE, form).size() <= 3);
      } catch (Problem problem) {
        assertEquals(400, problem.status());
      } catch (RuntimeException e) {
        throw new AssertionError("Repeat with -Dseed=" + seed, e);
      }
    }
  }

  @Test
  void shouldNameTheLimitOfAFormThatIsReadAtOnce() {
    String part = "--x\r\nContent-Disposition: form-data; name=a; filename=b\r\n\r\nc\r\n";
    int most = Limit.FORM_PARTS.max();
    assertEquals(most, whole((part.repeat(most) + "--x--\r\n").getBytes(UTF_8)).size());

    byte[] more = (part.repeat(most + 7) + "--x--\r\n").getBytes(UTF_8);
    String detail = assertThrows(Problem.class, () -> whole(more)).detail();

    assertEquals(Limit.FORM_PARTS.refusal(most + 7), detail);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          order, v2.bpmn|order, v2.bpmn
          a;b=c:d.bpmn|a;b=c:d.bpmn
          models\\a.bpmn|models\\a.bpmn
          models\\\\a.bpmn|models\\a.bpmn
          say \\"a;b\\".bpmn|say "a;b".bpmn
          """)
  void shouldKeepTheSignsInAFileName(String sent, String name) {
    String form =
        "--x\r\nContent-Disposition: form-data; name=a; filename=\"%s\"\r\nContent-Type: text/xml; charset=\"no such\"\r\n\r\nc\r\n--x--"
            .formatted(sent);

    assertEquals(name, whole(form.getBytes(UTF_8)).getFirst().fileName());
  }

  private static List<Part> whole(byte[] body) {
    return new Request(
            RequestHead.of("POST", "/", _ -> TYPE),
            Map.of(),
            Map.of(),
            body,
            Caller.ANYBODY,
            TenantScope.OFF)
        .parts();
  }
}
