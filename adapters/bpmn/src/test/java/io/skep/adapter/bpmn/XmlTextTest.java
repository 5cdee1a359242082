package io.skep.adapter.bpmn;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.Charset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class XmlTextTest {
  private static final String BODY = "<task name=\"Prüfen\" encoding=\"kept\"/>";

  private static String file(String declared) {
    return "<?xml version=\"1.0\" encoding=\"" + declared + "\"?>\n" + BODY;
  }

  @ParameterizedTest
  @CsvSource({
    "UTF-8, UTF-8, false",
    "UTF-8, UTF-8, true",
    "ISO-8859-1, ISO-8859-1, false",
    "latin1, ISO-8859-1, false",
    "windows-1252, windows-1252, false",
    "UTF-16, UTF-16LE, true",
    "UTF-16, UTF-16BE, true",
    "UTF-16, UTF-16LE, false",
    "UTF-16LE, UTF-16LE, false",
    "UTF-16BE, UTF-16BE, false"
  })
  void shouldDecodeAsTheFileDeclares(String declared, Charset written, boolean isMarked) {
    // given
    byte[] bytes = ((isMarked ? "\uFEFF" : "") + file(declared)).getBytes(written);

    // when
    String text = XmlText.of(bytes);

    // then
    assertEquals(file("UTF-8"), text);
    assertEquals("", XmlText.contradiction(bytes));
  }

  @ParameterizedTest
  @CsvSource({"UTF-8", "UTF-16LE", "UTF-16BE"})
  void shouldFollowTheMarkOfAFileWithoutDeclaration(Charset written) {
    assertEquals(BODY, XmlText.of(("\uFEFF" + BODY).getBytes(written)));
  }

  @Test
  void shouldLeaveAFileInUtf8AsItIs() {
    assertEquals(file("utf-8"), XmlText.of(file("utf-8").getBytes(UTF_8)));
  }

  @Test
  void shouldTakeUtf8ForAnUnknownEncoding() {
    assertEquals(file("none"), XmlText.of(file("none").getBytes(UTF_8)));
  }

  @Test
  void shouldNameTheLineOfAByteThatContradictsTheDeclaration() {
    String message = XmlText.contradiction(file("UTF-8").getBytes(ISO_8859_1));

    assertTrue(message.startsWith("Error: Line=2: Expected a file in its declared"), message);
  }

  @Test
  void shouldNameTheLineOfSuchAByteInALargeFile() {
    String large = file("UTF-8").replace(BODY, "<!-- a -->\n".repeat(5_000) + BODY);

    assertEquals("", XmlText.contradiction(large.getBytes(UTF_8)));
    assertTrue(XmlText.contradiction(large.getBytes(ISO_8859_1)).startsWith("Error: Line=5002:"));
  }

  @ParameterizedTest
  @CsvSource({"ISO-8859-1, <task/>", "utf8, <ü/>"})
  void shouldAcceptAMarkThatChangesNoCharacter(String declared, String body) {
    byte[] file = ("\uFEFF" + file(declared).replace(BODY, body)).getBytes(UTF_8);

    assertEquals("", XmlText.contradiction(file));
  }

  @Test
  void shouldLeaveOtherErrorsToTheParser() {
    for (String text : List.of("", "<", "<?xml", "text", file("none"), file("a b")))
      assertEquals("", XmlText.contradiction(text.getBytes(UTF_8)), text);
  }
}
