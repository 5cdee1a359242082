package io.skep.adapter.rest.conversion;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.skep.adapter.rest.http.LateClient;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.limit.Limit;
import io.skep.domain.limit.LimitExceededException;
import io.skep.http.Problem;
import io.skep.http.RequestHead;
import io.skep.port.in.TenantScope;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConversionRoutesTest {
  private static final String MODEL =
      """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="x"
          xmlns:camunda="http://camunda.org/schema/1.0/bpmn">
        <message id="m" name="paid"/>
        <process id="p" isExecutable="true">
          <startEvent id="start"/>
          <sequenceFlow id="a" sourceRef="start" targetRef="check"/>
          <userTask id="check"><extensionElements><camunda:formData>
            <camunda:formField id="ok" label="OK" type="boolean"/>
          </camunda:formData></extensionElements></userTask>
          <sequenceFlow id="b" sourceRef="check" targetRef="pay"/>
          <receiveTask id="pay" messageRef="m"/>
        </process>
      </definitions>
      """;

  @Test
  void shouldReturnResultsAndFindingsForEachFile() throws Exception {
    // when
    JsonNode files =
        convert(
                "{\"files\":[%s,%s,%s],\"messageKeys\":{\"paid\":\"orderId\"}}"
                    .formatted(
                        file("in/order.bpmn20.xml", MODEL),
                        file("broken.bpmn", "<definitions"),
                        file("notes.md", "Grüße")))
            .get("files");

    // then
    assertEquals(
        List.of("in/order.bpmn20.xml", "broken.bpmn", "notes.md"),
        files.findValuesAsText("source"));
    assertEquals("in/order.bpmn", files.at("/0/results/0/name").asText());
    assertTrue(content(files.at("/0/results/0")).contains("correlationKey=\"=orderId\""));
    assertTrue(files.at("/0/results/1/name").asText().matches("in/.*\\.form"));
    assertEquals("ERROR", files.at("/1/findings/0/severity").asText());
    assertFalse(files.at("/2/changed").asBoolean(true));
    assertEquals("Grüße", content(files.at("/2/results/0")));
  }

  @Test
  void shouldReportWhatADeploymentWouldReject() throws Exception {
    // given
    ProcessReader reader =
        (_, _) -> new ProcessReader.Unreadable("- Element: pay\n    - ERROR: Not allowed");

    // when
    JsonNode files = convert("{\"files\":[" + file("order.bpmn", MODEL) + "]}", reader);

    // then
    assertEquals(
        List.of("pay:11 Deployment would reject it: Not allowed"),
        files.findParents("severity").stream()
            .filter(each -> each.get("severity").asText().equals("ERROR"))
            .map(
                each ->
                    "%s:%s %s"
                        .formatted(
                            each.get("elementId").asText(),
                            each.get("line"),
                            each.get("message").asText()))
            .toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {} | No files provided
          {"files":[{"name":"a.bpmn"}]} | No files[0].content provided
          {"files":[{"name":"a.bpmn","content":"<xml>"}]} | Base64
          {"files":[{"name":"a.md","content":""}],"correlationKey":"="} | it is empty
          {"files":[{"name":"a.md","content":""}],"messageKeys":{"paid":1}} | messageKeys.paid
          {"files":[{"name":"a.md","content":""}],"force":true} | no such property
          """)
  void shouldRejectAMalformedRequest(String body, String message) {
    Problem problem = assertThrows(Problem.class, () -> convert(body));

    assertEquals(400, problem.status());
    assertTrue(problem.detail().contains(message), problem.detail());
  }

  @Test
  void shouldCheckTheTypesOfColumns() throws Exception {
    // given
    String table =
        """
        <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="r" name="r" namespace="n">
          <decision id="d"><decisionTable>
            <input><inputExpression typeRef="long"><text>n</text></inputExpression></input><output/>
          </decisionTable></decision>
        </definitions>""";
    String body = "{\"starter\":true,\"files\":[%s]}".formatted(file("t.dmn", table));

    // when
    JsonNode files = convert(body);

    // then
    String result = content(files.at("/files/0/results/0"));
    assertTrue(result.contains("<text>assert("), result);
  }

  @Test
  void shouldApplyTheLimitsOfADeployment() {
    String many =
        String.join(",", Collections.nCopies(Limit.DEPLOYMENT_FILES.max() + 1, file("a.md", "")));

    assertThrows(LimitExceededException.class, () -> convert("{\"files\":[" + many + "]}"));
  }

  private static String file(String name, String text) {
    return "{\"name\":\"%s\",\"content\":\"%s\"}"
        .formatted(name, Base64.getEncoder().encodeToString(text.getBytes(UTF_8)));
  }

  private static String content(JsonNode file) {
    return new String(Base64.getDecoder().decode(file.get("content").asText()), UTF_8);
  }

  private static JsonNode convert(String body) throws Exception {
    return convert(body, (name, _) -> new ProcessReader.Document(ResourceKind.FILE, name, ""));
  }

  private static JsonNode convert(String body, ProcessReader reader) throws Exception {
    var table = new RouteTable();
    new ConversionRoutes(reader).addTo(table);
    var head = RequestHead.of("POST", "/v2/conversions", _ -> null);
    var request =
        new Request(
            head, Map.of(), Map.of(), body.getBytes(UTF_8), Caller.ANYBODY, TenantScope.OFF);
    var client = new LateClient(new CompletableFuture<>());
    table.routes().getFirst().handler().handle(request, client);
    try {
      return new ObjectMapper().readTree(client.response().join().body());
    } catch (CompletionException e) {
      throw (RuntimeException) e.getCause();
    }
  }
}
