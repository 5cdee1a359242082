package io.skep.adapter.bpmn;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dagger.Component;
import io.camunda.zeebe.model.bpmn.Bpmn;
import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.expression.ProcessReader.Decisions;
import io.skep.domain.expression.ProcessReader.Document;
import io.skep.domain.expression.ProcessReader.Readable;
import io.skep.domain.expression.ProcessReader.Unreadable;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ResourceReaderTest {
  private static final byte[] MODEL =
      Bpmn.convertToString(Bpmn.createExecutableProcess("order").startEvent().endEvent().done())
          .getBytes(UTF_8);

  @Component(modules = BpmnModule.class)
  interface Languages {
    ProcessReader reader();
  }

  private final ProcessReader reader = DaggerResourceReaderTest_Languages.create().reader();

  @Test
  void shouldDescribeAFileOnceForAllReaders() {
    ProcessReader other = DaggerResourceReaderTest_Languages.create().reader();

    assertSame(reader.describe(MODEL), other.describe(MODEL.clone()));
    assertSame(reader.describe(new String(MODEL, UTF_8)), other.describe(new String(MODEL, UTF_8)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"order.bpmn", "order.xml", "a/b.c.bpmn", "ORDER.BPMN", "Order.Xml"})
  void shouldReadBpmn(String name) {
    // when
    var reading = reader.read(name, MODEL);

    // then
    assertEquals(
        "order", assertInstanceOf(Readable.class, reading).processes().getFirst().bpmnProcessId());
  }

  @ParameterizedTest
  @ValueSource(strings = {"rules.dmn", "RULES.DMN"})
  void shouldReadDmn(String name) {
    // given
    var content =
        """
        <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="rules" name="Rules" namespace="n">
          <decision id="one" name="One"><literalExpression><text>1</text></literalExpression></decision>
        </definitions>
        """;

    // when
    var reading = reader.read(name, content.getBytes(UTF_8));

    // then
    var model = assertInstanceOf(Decisions.class, reading).model();
    assertEquals("rules one", model.id() + " " + model.decisions().getFirst().id());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '\'',
      value = {
        "a.form; {\"id\":\"f\",\"components\":[]}; FORM; f; ''",
        "A.FORM; {\"id\":\"f\",\"versionTag\":\"v1\"}; FORM; f; v1",
        "a.form; {\"id\":7}; FORM; 7; ''",
        "a.rpa; {\"id\":\"robot\",\"versionTag\":\"v1\"}; FILE; robot; v1",
        "prompt.txt; hello; FILE; prompt.txt; ''",
        "notes.md; '# Notes'; FILE; notes.md; ''",
        "Dockerfile; FROM scratch; FILE; Dockerfile; ''"
      })
  void shouldTellWhatOtherFilesAre(
      String name, String content, ResourceKind kind, String id, String versionTag) {
    // when
    var reading = reader.read(name, content.getBytes(UTF_8));

    // then
    assertEquals(new Document(kind, id, versionTag), reading);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '\'',
      value = {
        "''; hello; Expected a resource to have a name",
        "a.form; hello; Expected a value at line 1",
        "a.form; {hello; Invalid JSON",
        "a.form; {\"id\":\"ask\", }; there is a trailing comma at line 1, column 12",
        "a.form; {\"a\":[1,]}; Expected no comma before ']'",
        "a.form; ''; Expected a JSON object at line 1, but the file is empty",
        "a.form; '\uFEFF '; the file is empty",
        "a.dmn; ''; Line=1: Expected a DMN model, but the file is empty",
        "a.dmn; '\uFEFF '; the file is empty",
        "a.bpmn; ' '; Line=1: Expected a BPMN model, but the file is empty",
        "a.bpmn; <?xml version=\"1.0\"?> <!-- later -->; the file has no XML element",
        "a.form; []; Expected a JSON object",
        "a.form; {}; Expected a JSON object",
        "a.form; {\"id\":null}; Expected a JSON object",
        "a.form; {\"id\":\" \"}; Expected the 'id' to be filled",
        "a.dmn; <definitions; XML document structures must start and end"
      })
  void shouldSayWhatIsWrongWithAFile(String name, String content, String problem) {
    // when
    var reading = reader.read(name, content.getBytes(UTF_8));

    // then
    var problems = assertInstanceOf(Unreadable.class, reading).problems();
    assertTrue(problems.contains(problem), problems);
  }

  @Test
  void shouldReadForSeveralPartitionsAtOnce() throws Exception {
    try (var threads = Executors.newFixedThreadPool(4)) {
      // when
      Callable<Boolean> read = () -> reader.read("order.bpmn", MODEL) instanceof Readable;
      var readings = threads.invokeAll(Stream.generate(() -> read).limit(200).toList());

      // then
      for (var reading : readings) assertTrue(reading.get());
    }
  }

  @Test
  void shouldTakeFormsWithAByteOrderMarkFromTheThirdLogicOn() {
    // when
    var reading = reader.read("a.form", "\uFEFF{\"id\":\"ask\"}".getBytes(UTF_8));

    // then
    assertEquals(new Document(ResourceKind.FORM, "ask", "", 3), reading);
  }

  @Test
  void shouldTakeAFormInUtf16FromLogic19() {
    // when
    var reading = reader.read("a.form", "{\"id\":\"ask\"}".getBytes(UTF_16));

    // then
    assertEquals(new Document(ResourceKind.FORM, "ask", "", 19), reading);
  }

  @Test
  void shouldStillLoadAModelWhoseMarkContradictsItsDeclaration() {
    // given
    String model =
        """
        \uFEFF<?xml version="1.0" encoding="ISO-8859-1"?>
        <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="t">
          <process id="p" isExecutable="true"><startEvent id="start" name="Größe"/></process>
        </definitions>""";

    // when
    var reading = reader.read("a.bpmn", model.getBytes(UTF_8));

    // then
    var readable = assertInstanceOf(ProcessReader.Readable.class, reading);
    assertEquals(1, readable.sinceLogic());
    assertEquals(19, readable.objections().getFirst().sinceLogic());
  }

  @Test
  void shouldSayThatADeclaredEncodingIsUnknown() {
    byte[] model = "<?xml version=\"1.0\" encoding=\"FOO-9\"?><definitions/>".getBytes(UTF_8);

    for (String name : List.of("a.bpmn", "a.dmn")) {
      String reading = reader.read(name, model).toString();

      assertTrue(reading.contains("known encoding") && reading.contains("'FOO-9'"), reading);
    }
  }

  @Test
  void shouldSayWhereAFormIsNoJson() {
    var comment = reader.read("a.form", "\n// Ask\n{\"id\":\"ask\"}".getBytes(UTF_8));
    var list = reader.read("a.form", "[]".getBytes(UTF_8));

    assertTrue(comment.toString().contains("at line 2, column 1, but got '/'"), comment::toString);
    assertTrue(list.toString().contains("Expected a JSON object with an 'id'"), list::toString);
  }
}
