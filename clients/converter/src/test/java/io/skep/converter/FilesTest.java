package io.skep.converter;

import static io.skep.converter.Finding.Severity.ERROR;
import static io.skep.converter.Models.CONVERTER;
import static io.skep.converter.Models.file;
import static io.skep.converter.Models.findings;
import static io.skep.converter.Models.sample;
import static io.skep.converter.Models.text;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.converter.xml.Document;
import io.skep.converter.xml.Element;
import io.skep.domain.Seeds;
import java.nio.charset.Charset;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What happens to whole files, as people save them.
class FilesTest {
  private static final Converter UNCHECKED = new Converter(ConversionOptions.defaults());
  private static final Resource ORDER = sample("order.bpmn");
  private static final Conversion CONVERTED = CONVERTER.convert(ORDER);
  private static final List<String> VALUES =
      List.of(
          "",
          " ",
          "=",
          "${",
          "${a}",
          "${a.b(c)}",
          "%s $1 \\",
          "a`b",
          "R/",
          "P",
          "-1",
          "99999999999999999999",
          "start",
          "ü,",
          "* * * * * 9");

  @Test
  void shouldKeepTheDiagramCommentsAndLayout() {
    // given
    String source = text(ORDER);
    String diagram =
        source.substring(
            source.indexOf("  <bpmndi:BPMNDiagram"), source.indexOf("    </bpmndi:BPMNPlane"));

    // when
    String result = text(CONVERTED.resource());

    // then
    assertEquals(List.of(), findings(CONVERTED, ERROR));
    assertTrue(result.contains(diagram + "      <bpmndi:BPMNShape id=\"rate_split_di\""), result);
    assertTrue(
        result.contains(
            "\n    <!-- Agreed with sales. -->\n    <bpmn:startEvent id=\"start\" />\n"),
        result);
    assertTrue(result.contains("\n        <zeebe:userTask />\n"), result);
    assertFalse(result.contains("camunda:"), result);
  }

  @ParameterizedTest
  @ValueSource(strings = {"order.bpmn", "rates.dmn"})
  void shouldLeaveAResultAsItIs(String name) {
    // given
    Resource once = UNCHECKED.convert(sample(name)).resource();

    // when
    Conversion twice = CONVERTER.convert(once);

    // then
    assertFalse(twice.isChanged());
    assertEquals(List.of(), twice.findings());
    assertArrayEquals(once.content(), twice.resource().content());
  }

  @Test
  void shouldReadOperatonAlike() {
    // given
    String source =
        text(ORDER)
            .replace("camunda:", "operaton:")
            .replace("xmlns:camunda=\"http://camunda.org", "xmlns:operaton=\"http://operaton.org");

    // when
    Conversion conversion = UNCHECKED.convert(file("order.bpmn20.xml", source));

    // then
    assertEquals("order.bpmn", conversion.resource().name());
    assertEquals(text(CONVERTED.resource()), text(conversion.resource()));
  }

  @ParameterizedTest
  @CsvSource({
    "UTF-8, UTF-8, true",
    "UTF-16LE, UTF-16, true",
    "UTF-16BE, UTF-16, false",
    "windows-1252, windows-1252, false",
    "ISO-8859-1, ISO-8859-1, false"
  })
  void shouldReadAnyEncoding(String actual, String declared, boolean isMarked) {
    // given
    String source = (isMarked ? "\uFEFF" : "") + text(ORDER).replace("UTF-8", declared);

    // when
    Conversion conversion =
        UNCHECKED.convert(new Resource("order.bpmn", source.getBytes(Charset.forName(actual))));

    // then
    assertEquals(text(CONVERTED.resource()), text(conversion.resource()));
  }

  @Test
  void shouldKeepLineEndsAndCountLinesAsAnEditorDoes() {
    // when
    Conversion conversion =
        UNCHECKED.convert(file("order.bpmn", ("\n" + text(ORDER)).replace("\n", "\r\n")));

    // then
    assertEquals(text(CONVERTED.resource()).replace("\n", "\r\n"), text(conversion.resource()));
    Finding listener = findings(conversion, Finding.Severity.HANDWORK).getFirst();
    assertEquals(List.of("check", 19), List.of(listener.elementId(), listener.line()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          a.bpmn | "" | well-formed XML
          a.bpmn | <definitions> | well-formed XML
          a.bpmn | <!DOCTYPE d [<!ENTITY e 'text'>]><d>&e;</d> | DOCTYPE
          a.bpmn | <html/> | definitions of BPMN
          a.dmn | <definitions xmlns='http://www.omg.org/spec/BPMN/20100524/MODEL'/> | definitions of DMN
          a.dmn | <?xml version='1.0' encoding='ANSI'?><d/> | an encoding
          a.form | [] | a form
          a.form | {id} | JSON
          """)
  void shouldSayWhyAFileCannotBeRead(String name, String content, String reason) {
    // when
    Conversion conversion = CONVERTER.convert(file(name, content));

    // then
    assertFalse(conversion.isChanged());
    assertTrue(
        findings(conversion, ERROR).getFirst().message().contains(reason), conversion::toString);
  }

  @Test
  @Tag("slow")
  void shouldGiveWellFormedResultsWithAllIdsWhateverIsDamaged() {
    Seeds.of(
        Integer.getInteger("seeds", 200),
        random -> {
          // given
          Resource sample = random.nextBoolean() ? ORDER : sample("rates.dmn");
          Document document = Document.parse(text(sample));
          List<Element> elements = document.root().tree();
          for (int i = random.nextInt(1, 5); i > 0; i--) {
            Element element = elements.get(random.nextInt(1, elements.size()));
            String value = VALUES.get(random.nextInt(VALUES.size()));
            var attributes = element.attributes();
            if (random.nextInt(4) == 0) {
              element.remove();
            } else if (attributes.isEmpty() || !element.text().isEmpty()) {
              element.setText(value);
            } else {
              var attribute = attributes.get(random.nextInt(attributes.size()));
              if (attribute.namespace().isEmpty()) element.set(attribute.name(), value);
              else element.set(attribute.namespace(), attribute.prefix(), attribute.name(), value);
            }
          }

          // when
          Conversion conversion =
              UNCHECKED.convert(new Resource(sample.name(), document.toBytes()));

          // then
          List<String> ids = idsOfSteps(Document.parse(text(conversion.resource())));
          assertTrue(ids.containsAll(idsOfSteps(document)), ids::toString);
          assertTrue(conversion.isChanged() || conversion.has(ERROR));
        });
  }

  private static List<String> idsOfSteps(Document document) {
    return document.root().tree().stream()
        .filter(each -> each.name().matches(".*(Task|Event|Flow|Gateway)|decision|rule"))
        .map(Element::id)
        .filter(id -> !id.isBlank())
        .toList();
  }
}
