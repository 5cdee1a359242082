package io.skep.camunda7.code;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.model.ActivatedJob;
import io.skep.camunda7.api.EngineApi;
import io.skep.camunda7.api.Vendor;
import io.skep.camunda7.model.Code;
import io.skep.camunda7.model.ModelElement;
import io.skep.camunda7.model.ProcessModel;
import io.skep.camunda7.variables.VariableConverter;
import io.skep.spring.client.SkepClient;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.camunda.bpm.engine.ProcessEngineException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.StaticListableBeanFactory;

/// Runs script tasks with the usual idioms of Camunda 7. `javascript` selects GraalJS.
@Tag("slow")
class ScriptsTest {
  private static final EngineApi API =
      new EngineApi(Vendor.CAMUNDA, ScriptsTest.class.getClassLoader());
  private static final VariableConverter CONVERTER =
      new VariableConverter(API, List.of(), Map.of("declared", "Xml"), _ -> new byte[0]);
  private static final CodeRunner RUNNER =
      new CodeRunner(
          new Application(
              API,
              new StaticListableBeanFactory(Map.of("greeting", "Dear")),
              CONVERTER,
              null,
              null));
  private static final String JOB =
      """
      {"jobKey": "1", "elementId": "task", "kind": "BPMN_ELEMENT", "variables": {
        "name": "Ada", "n": 2, "tags": ["a"],
        "address": {"city": "Bonn"}, "address__type": "Json",
        "letter": "<letter to='Ada'><line>Hi</line><line>Bye</line></letter>",
        "letter__type": "Xml", "declared": "<a/>"}}""";

  /// Returns the body of the job's result.
  private static JsonNode run(String language, String script) throws Exception {
    var code =
        new Code(
            "script", Map.of("language", language, "script", script, "resultVariable", "result"));
    var task =
        new ModelElement(
            "task",
            null,
            null,
            null,
            false,
            false,
            false,
            Set.of(),
            Map.of(),
            List.of(),
            "",
            Map.of("script", code));
    var model = new ProcessModel("process", true, Map.of("task", task), null);
    return RUNNER.run(new ActivatedJob(SkepClient.json().readTree(JOB)), model, code).body();
  }

  private static JsonNode variables(String language, String script) throws Exception {
    return run(language, script).path("variables");
  }

  private static String text(JsonNode json) {
    return json.toString().replace('"', '\'');
  }

  @ParameterizedTest
  @ValueSource(strings = {"JavaScript", "nashorn"})
  void shouldReadAndSetVariablesInJavaScript(String language) throws Exception {
    String script =
        """
        execution.setVariable("half", execution.getVariable("n") / 4);
        execution.setVariable("none", null);
        tags.add("b");
        greeting + " " + name.toUpperCase() + " in " + address.prop("city").stringValue()""";

    assertEquals(
        "{'tags':['a','b'],'half':0.5,'half__type':'Double','none':null,'result':'Dear ADA in Bonn'}",
        text(variables(language, script)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"javascript", "nashorn"})
  void shouldStoreJavaScriptArraysAndObjects(String language) throws Exception {
    String script =
        """
        var list = new java.util.ArrayList();
        list.add([name]);
        execution.setVariable("list", list);
        execution.setVariable("empty", []);
        [{id: 1, parts: ["x", "y"]}, {id: 2, parts: []}]""";

    assertEquals(
        "{'list':[['Ada']],'empty':[],'result':[{'id':1,'parts':['x','y']},{'id':2,'parts':[]}]}",
        text(variables(language, script)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"javascript", "nashorn"})
  void shouldStoreJavaScriptDateAsDate(String language) throws Exception {
    JsonNode stored =
        variables(language, "execution.setVariable('day', new Date(5)); [new Date(6)]");

    assertEquals(Date.from(Instant.ofEpochMilli(5)), CONVERTER.value(stored, "day"));
    assertEquals(List.of(Date.from(Instant.ofEpochMilli(6))), CONVERTER.value(stored, "result"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"javascript", "nashorn"})
  void shouldRejectJavaScriptFunctionAsVariable(String language) {
    var failure =
        assertThrows(ProcessEngineException.class, () -> run(language, "(function () {})"));

    assertTrue(failure.getMessage().contains("'result': it is a function"), failure.getMessage());
  }

  @ParameterizedTest
  @ValueSource(strings = {"javascript", "ecmascript", "graal.js", "nashorn"})
  void shouldOfferSpinUnderEachNameOfJavaScript(String language) throws Exception {
    assertEquals(
        "{'result':{'to':'Ada','n':2},'result__type':'Json'}",
        text(variables(language, "S(JSON.stringify({to: name})).prop('n', n)")));
  }

  @Test
  void shouldPreferGraalToNashorn() throws Exception {
    assertEquals("{'result':'object'}", text(variables("javascript", "typeof Graal")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"javascript", "nashorn", "groovy"})
  void shouldThrowBpmnError(String language) throws Exception {
    JsonNode result =
        run(
            language,
            "execution.setVariable('n', 3); throw new org.camunda.bpm.engine.delegate.BpmnError('LATE', 'Too late')");

    assertEquals(
        "{'errorCode':'LATE','errorMessage':'Too late','variables':{'n':3}}", text(result));
  }

  @ParameterizedTest
  @ValueSource(strings = {"groovy", "nashorn"})
  void shouldSeeVariablesThatTheScriptHasSet(String language) throws Exception {
    String script = "execution.setVariable('n', 5); execution.setVariable('m', 'x'); m + n";

    assertEquals("x5", variables(language, script).path("result").asText());
  }

  @Test
  void shouldSaveModifiedXmlAndLeaveUnmodifiedXml() throws Exception {
    JsonNode stored =
        variables("javascript", "declared.attr('to', letter.attr('to').value()); S('<b/>')");

    assertEquals(List.of("declared", "result"), VariableConverter.names(stored));
    assertTrue(stored.path("declared").asText().contains("<a to=\"Ada\"/>"), stored::toString);
    assertEquals("Xml", stored.path("result__type").asText());
  }

  @Test
  void shouldStoreListsOfSpinValues() throws Exception {
    JsonNode stored =
        variables(
            "javascript",
            "execution.setVariable('lines', letter.childElements()); execution.getVariables(); [address]");

    assertEquals("Xml", CONVERTER.elementType(stored, "lines"));
    assertEquals("[{'city':'Bonn'}]", text(stored.path("result")));
    var lines = (List<?>) CONVERTER.value(stored, "lines");
    var addresses = (List<?>) CONVERTER.value(stored, "result");
    assertEquals("Bye", EngineApi.call(lines.get(1), "textContent"));
    assertEquals(true, EngineApi.call(addresses.get(0), "hasProp", "city"));
  }
}
