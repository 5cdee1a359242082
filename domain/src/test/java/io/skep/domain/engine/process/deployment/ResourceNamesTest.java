package io.skep.domain.engine.process.deployment;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResourceNamesTest {
  private static final String BPMN = "'http://www.omg.org/spec/BPMN/20100524/MODEL'";
  private static final String DMN = "'https://www.omg.org/spec/DMN/20191111/MODEL/'";
  private static final String PROCESS = "<definitions xmlns=" + BPMN + "/>";

  private static String nameOf(String name, byte[] content) {
    return ResourceNames.completed(new Resource(name, content)).name();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "blob | " + PROCESS + " | blob.bpmn",
        "./v1.2/order | " + PROCESS + " | ./v1.2/order.bpmn",
        "blob | <?xml version='1.0'?> <!-- <a> --> <b:definitions xmlns:b="
            + BPMN
            + "> | blob.bpmn",
        "blob | <definitions xmlns:b=" + BPMN + " xmlns=" + DMN + "> | blob.dmn",
        "blob | {\"id\":\"a\",\"components\":[],\"schemaVersion\":19} | blob.form",
        "blob | {\"a\":{\"components\":[],\"schemaVersion\":19}} | blob",
        "blob | {\"components\",\"schemaVersion\" | blob",
        "blob | <definitions xmlns='http://schemas.xmlsoap.org/wsdl/'> | blob",
        "README | Begin with " + PROCESS + " | README",
        "order.bpmn.bak | " + PROCESS + " | order.bpmn.bak",
        "bpmn | " + PROCESS + " | bpmn",
        "`` | " + PROCESS + " | ``"
      })
  void shouldGiveAModelWithoutAnEndingThatOfItsLanguage(String name, String content, String then) {
    assertEquals(then, nameOf(name, content.getBytes(UTF_8)));
  }

  @Test
  void shouldKnowAModelInAnyEncoding() {
    assertEquals("blob.bpmn", nameOf("blob", PROCESS.getBytes(UTF_16)));
    assertEquals("blob.bpmn", nameOf("blob", ("\ufeff" + PROCESS).getBytes(UTF_8)));
  }

  @Test
  void shouldTakeAnyContent() {
    long seed = Seeds.first();
    var random = new SplittableRandom(seed);
    var pieces =
        List.of("<?", "<!", "<!--", "-->", ">", "<", "{", " ", "<a.:definitions ", PROCESS);
    for (int run = 0; run < 2_000; run++) {
      // given
      var text = new StringBuilder();
      for (int i = random.nextInt(8); i > 0; i--)
        text.append(pieces.get(random.nextInt(pieces.size())));

      // when
      String name = nameOf("blob", text.toString().getBytes(UTF_8));

      // then
      assertTrue(
          name.equals("blob") || (name.equals("blob.bpmn") && text.indexOf(PROCESS) >= 0),
          "repeat with -Dseed=" + seed);
    }
  }
}
