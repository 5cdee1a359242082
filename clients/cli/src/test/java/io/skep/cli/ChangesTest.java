package io.skep.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.cli.FakeApi.Result;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// `skep migrate` and `skep modify`.
class ChangesTest {
  private final FakeApi api = new FakeApi();

  ChangesTest() throws IOException {
    api.answers(
        "GET /v2/process-instances/5",
        "{\"processDefinitionId\": \"order\", \"processDefinitionKey\": \"1\", \"tenantId\": \"<default>\"}");
    api.answers(
        "POST /v2/process-definitions/search",
        "{\"items\": [{\"processDefinitionId\": \"order\", \"processDefinitionKey\": \"2\", \"version\": 2, \"tenantId\": \"<default>\"}]}");
    api.answers("GET /v2/process-definitions/1/xml", file("pay", "ship", "late", "gone"));
    api.answers("GET /v2/process-definitions/2/xml", file("pay", "send", "late"));
  }

  @AfterEach
  void stop() {
    api.close();
  }

  private static String file(String... tasks) {
    var xml =
        new StringBuilder("<definitions xmlns='http://www.omg.org/spec/BPMN/20100524/MODEL'>");
    xml.append("<process id='other'><task id='elsewhere'/></process><process id='order'>");
    for (String id : tasks) xml.append("<serviceTask id='%s'/>".formatted(id));
    return xml + "<dataObject id='data'/></process></definitions>";
  }

  @Test
  void shouldMapElementsWithTheSameIdBesideThoseThatAreNamed() {
    // when
    Result result = api.type("migrate", "5", "--map", "ship=send", "-m", "late=");

    // then
    assertEquals(new Result(0, "Migrated the instance to order, version 2\n", ""), result);
    assertEquals("POST /v2/process-instances/5/migration", api.requests.getLast().line());
    assertEquals(
        """
        {"targetProcessDefinitionKey":"2","mappingInstructions":[\
        {"sourceElementId":"ship","targetElementId":"send"},\
        {"sourceElementId":"pay","targetElementId":"pay"}]}\
        """,
        api.requests.getLast().body());
  }

  @Test
  void shouldShowWhatADryRunTells() {
    // given
    api.answers(
        "POST /v2/process-instances/5/migration/dry-run",
        """
        {"processInstanceKey": "5", "resultingState": "ACTIVE", "effects": [
          {"subject": "ELEMENT", "action": "MIGRATED", "elementId": "send", "sourceElementId": "ship", "elementType": "SERVICE_TASK"},
          {"subject": "INCIDENT", "action": "CREATED", "elementId": "send", "errorType": "UNKNOWN", "errorMessage": "no key"}]}
        """);

    // when
    Result result = api.type("migrate", "5", "--dry-run");

    // then
    assertEquals(
        """
        WHAT      WOULD BE  AT            DETAILS
        element   migrated  ship -> send  SERVICE_TASK
        incident  created   send          UNKNOWN
        Incident at send: no key
        Instance 5 would be active. Nothing was changed.
        """,
        result.out());
  }

  @Test
  void shouldFailADryRunOfABatchInWhichSomeWouldBeRefused() {
    // given
    api.answers(
        "POST /v2/process-instances/modification/dry-run",
        """
        {"selectedCount": 3, "acceptedCount": 1, "refusedCount": 2, "effects": [],
         "refusals": [{"message": "it is suspended", "count": 2, "processInstanceKeys": ["7", "8"]}]}
        """);

    // when
    Result result = api.type("modify", "--process", "order", "--move", "pay=ship", "--dry-run");

    // then
    assertEquals(1, result.code());
    assertTrue(result.out().contains("2 refused, such as 7, 8: it is suspended"), result::out);
    assertEquals(
        """
        {"filter":{"processDefinitionId":"order","tenantId":"<default>"},\
        "moveInstructions":[{"sourceElementId":"pay","targetElementId":"ship"}]}\
        """,
        api.requests.getLast().body());
  }

  @Test
  void shouldTellKeysFromIdsInAModification() {
    // when
    api.type(
        "modify",
        "5",
        "--move",
        "6=ship",
        "--activate",
        "pay@7",
        "--terminate",
        "late",
        "--terminate",
        "8",
        "-s",
        "a=1");

    // then
    assertEquals("POST /v2/process-instances/5/modification", api.requests.getLast().line());
    assertEquals(
        """
        {"moveInstructions":[{"sourceElementInstruction":{"sourceType":"byKey","sourceElementInstanceKey":"6"},\
        "targetElementId":"ship","ancestorScopeInstruction":{"ancestorScopeType":"inferred"}}],\
        "activateInstructions":[{"elementId":"pay","ancestorElementInstanceKey":"7",\
        "variableInstructions":[{"variables":{"a":1}}]}],\
        "terminateInstructions":[{"elementId":"late"},{"elementInstanceKey":"8"}]}\
        """,
        api.requests.getLast().body());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "migrate", "migrate 5 --process order", "migrate 5 --version 2", "migrate --process order",
        "migrate 5 --map pay", "modify 5", "modify 5 --move pay=",
            "modify 5 --terminate pay -s a=1",
        "modify --process order --terminate pay"
      })
  void shouldAskNobodyIfTheArgumentsMakeNoSense(String words) {
    Result result = api.type(words.split(" ", -1));
    assertEquals(2, result.code());
    assertTrue(result.err().startsWith("Expected"), result::err);
    assertEquals(List.of(), api.requests);
  }

  @ParameterizedTest
  @CsvSource({"complete,completion", "fail,failure"})
  void shouldOverrideALeaseOnlyWhenAskedTo(String command, String path) {
    // given
    String call = "POST /v2/jobs/7/" + path;
    api.answers("POST /v2/tasks/search", "{\"items\": []}");
    api.answers("POST /v2/incidents/search", "{\"items\": []}");
    api.refuses(
        call, 409, "Expected to end job '7', but it is leased, and a lease token must be provided");

    // when
    Result refused = api.type(command, "7");
    api.answers(call, "{}");
    Result overridden = api.type(command, "7", "--override-lease");

    // then
    assertTrue(refused.err().contains("add --override-lease"), refused::err);
    assertEquals(0, overridden.code(), overridden::err);
    assertEquals(
        List.of(false, true),
        api.sent(call).stream()
            .map(sent -> sent.body().contains("\"jobLeaseToken\":\"*\""))
            .toList());
  }
}
