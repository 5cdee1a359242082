package io.skep.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.api.Json;
import io.skep.cli.FakeApi.Result;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TerminalTest {
  private final FakeApi api = new FakeApi();

  TerminalTest() throws IOException {}

  @AfterEach
  void stop() {
    api.close();
  }

  @Test
  void shouldKnowAllCommandsByName() {
    var line = Terminal.line(Map.of(), api, CommandNames.all());
    assertEquals(CommandNames.all(), line.getSubcommands().keySet());
    assertFalse(CommandNames.has("broker"));
  }

  @Test
  void shouldTakeABackupAndShowWhatCameOfIt() {
    // given
    api.answers("POST /actuator/backups", "{\"message\": \"scheduled\"}");
    api.answers(
        "GET /actuator/backups/7",
        """
        {"backupId": 7, "state": "COMPLETED", "details": [{"partitionId": 1, "state": "COMPLETED",
          "sizeInBytes": 12345, "newBytes": 45, "brokerId": 0, "createdAt": "2026-01-02T03:04:05Z"}]}""");

    // when
    Result result = api.type("backup", "7");

    // then
    assertEquals(
        """
        Backup 7: COMPLETED
        PARTITION  STATE      BYTES   NEW  BROKER  TAKEN                PROBLEM
        1          COMPLETED  12,345  45   0       2026-01-02 03:04:05
        """,
        result.out());
    assertEquals("{\"backupId\":7}", api.requests.getFirst().body());
  }

  @Test
  void shouldAskForAChangeOfTheClusterAndShowItsSteps() throws IOException {
    // given
    api.answers(
        "PATCH /actuator/cluster?dryRun=true",
        "{\"plannedChanges\": [{\"operation\": \"PARTITION_JOIN\", \"brokerId\": 3, \"partitionId\": 2}]}");

    // when
    Result result = api.type("scale", "--add", "3,4", "--replicas", "3", "--dry-run");

    // then
    assertEquals("PARTITION_JOIN, partition 2, broker 3\n", result.out());
    assertEquals("[3,4]", api.requests.getFirst().json().at("/brokers/add").toString());
    assertEquals(3, api.requests.getFirst().json().at("/partitions/replicationFactor").asInt());
  }

  @Test
  void shouldSayWhatAChangeMayLose() {
    // given
    api.answers(
        "PATCH /actuator/cluster?dryRun=true",
        "{\"plannedChanges\": [{\"operation\": \"PARTITION_RETIRE\"}], \"warnings\": [\"Mind it\"]}");

    // when, then
    assertEquals(
        "PARTITION_RETIRE\nWarning: Mind it\n",
        api.type("scale", "--partitions", "1", "--dry-run").out());
  }

  @Test
  void shouldFailIfItsChangeIsCancelled() {
    // given
    api.answers(
        "PATCH /actuator/cluster?dryRun=false", "{\"changeId\": 2, \"plannedChanges\": [{}]}");
    api.answers(
        "GET /actuator/cluster", "{\"lastChange\": {\"id\": 2, \"status\": \"CANCELLED\"}}");

    // when, then
    assertEquals(1, api.type("scale", "--partitions", "1").code());
  }

  @Test
  void shouldFailIfABackupDoes() {
    // given
    api.answers("GET /actuator/backups/7", "{\"backupId\": 7, \"state\": \"FAILED\"}");

    // when, then
    assertEquals(1, api.type("backup", "7").code());
  }

  @Test
  void shouldDeployTheModelsOfAFolder(@TempDir Path folder) throws IOException {
    // given
    Files.writeString(folder.resolve("order.bpmn"), "<bpmn/>");
    Files.writeString(folder.resolve("notes.txt"), "not this");
    api.answers(
        "POST /v2/deployments",
        """
        {"deployments": [{"processDefinition": {"processDefinitionId": "order",
          "processDefinitionVersion": 3, "processDefinitionKey": "17"}}]}""");

    // when
    Result result = api.type("deploy", folder.toString());

    // then
    assertEquals("DEPLOYED  VERSION  KEY\norder     3        17\n", result.out());
    String body = api.requests.getFirst().body();
    assertTrue(body.contains("filename=\"order.bpmn\""), body);
    assertFalse(body.contains("notes.txt"), body);
  }

  @Test
  void shouldStartWithVariablesOfAllKinds() throws IOException {
    // given
    api.answers("POST /v2/process-instances", "{\"processInstanceKey\":\"5\"}");

    // when
    Result result =
        api.type("start", "order", "-v", "{\"a\":{\"b\":1}}", "-s", "n=20", "-s", "t=20 a");

    // then
    assertEquals(0, result.code(), result.err());
    assertEquals(
        Json.MAPPER.readTree("{\"a\":{\"b\":1},\"n\":20,\"t\":\"20 a\"}"),
        api.requests.getFirst().json().path("variables"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "start order -v [1]         | Expected variables as a JSON object",
        "start order -v {           | Expected variables as a JSON object",
        "start order -v @/not/there | Expected variables in '/not/there'",
        "start order -s =1          | Expected NAME=VALUE",
        "set 5                      | Expected what to set",
        "cancel five                | Expected a whole number",
        "instance a^b               | expected a whole number",
        "start a --process-version 0 | Expected a version from 1 on",
        "instnces                   | Did you mean: skep instances",
        "deploy /not/there          | read '/not/there', but there is no such file",
        "status --address ftp://x   | Expected an address such as",
      })
  void shouldSayWhatIsWrongWithArguments(String typed, String words) {
    // when
    Result result = api.type(typed.strip().split(" "));

    // then
    assertEquals(Terminal.MISUSED, result.code());
    assertTrue(result.err().contains(words), result.err());
    assertTrue(api.requests.isEmpty());
  }

  @Test
  void shouldSendVariablesOfAFileWithAllTheirDigits(@TempDir Path folder) throws IOException {
    // given
    Path file = Files.writeString(folder.resolve("a.json"), "{\"a\": 12345678901234567890.10}");

    // when
    Result result = api.type("start", "order", "-v", "@" + file);

    // then
    assertEquals(0, result.code(), result.err());
    assertTrue(api.requests.getFirst().body().contains("{\"a\":12345678901234567890.10}"));
  }

  @ParameterizedTest
  @CsvSource({
    "start --wait order, 60",
    "start --wait 5 order, 5",
    "start order --wait=7, 7",
    "start order --wait -s a=1, 60"
  })
  void shouldSayThatAnInstanceHasNotEndedInTime(String typed, int seconds) {
    api.refuses("POST /v2/process-instances", 504, "Expected broker 0 to answer");
    String said = api.type(typed.split(" ")).err();
    assertTrue(said.startsWith("Expected the instance to end within " + seconds + " s"), said);
  }

  @Test
  void shouldCancelTheOthersIfOneHasEnded() {
    // given
    api.refuses("POST /v2/process-instances/7/cancellation", 404, "There is no such instance");

    // when
    Result result = api.type("cancel", "7", "8");

    // then
    assertEquals(Terminal.FAILED, result.code());
    assertEquals("Cancelled 8\n", result.out());
    assertTrue(result.err().contains("there is none with 7."), result.err());
  }

  @Test
  void shouldSayWhyTheServerRefused() {
    api.refuses(
        "POST /v2/process-instances/7/cancellation",
        409,
        "Command 'CANCEL' rejected with code 'INVALID_STATE': It is called");
    Result result = api.type("cancel", "7");
    assertEquals(Terminal.FAILED, result.code());
    assertEquals("It is called\n", result.err());
  }

  @Test
  void shouldSayHowToFindAServerWhenNobodyAnswers() {
    api.close();
    Result result = api.type("status");
    assertEquals(Terminal.FAILED, result.code());
    assertTrue(result.err().contains("skep broker"), result.err());
    assertTrue(result.err().contains("--address"), result.err());
  }

  @Test
  void shouldSayWhoAsks() {
    // given
    api.variables.put("CAMUNDA_BASIC_AUTH_USERNAME", "demo");
    api.variables.put("CAMUNDA_BASIC_AUTH_PASSWORD", "demo");

    // when
    api.type("status");

    // then
    assertEquals("Basic ZGVtbzpkZW1v", api.requests.getFirst().authorization());
  }

  @Test
  void shouldGiveAFailedJobNewRetriesBeforeItsIncidentIsResolved() {
    // given
    api.answers(
        "POST /v2/incidents/search",
        "{\"items\":[{\"incidentKey\":\"3\",\"jobKey\":\"4\",\"elementId\":\"pay\"}]}");

    // when
    Result result = api.type("retry", "3", "--retries", "2");

    // then
    assertEquals(0, result.code(), result.err());
    assertEquals("PATCH /v2/jobs/4", api.requests.get(1).line());
    assertEquals("{\"changeset\":{\"retries\":2}}", api.requests.get(1).body());
    assertEquals("POST /v2/incidents/3/resolution", api.requests.get(2).line());
  }

  @Test
  void shouldTellWhatAnInstanceWaitsFor() {
    // given
    api.answers(
        "GET /v2/process-instances/9",
        """
        {"processDefinitionId":"order","processDefinitionVersion":1,"state":"ACTIVE",
         "startDate":"2026-12-20T11:12:13.456Z","endDate":null}""");
    api.answers(
        "POST /v2/element-instances/search",
        """
        {"items":[{"type":"PROCESS","elementInstanceKey":"9"},
          {"type":"SERVICE_TASK","elementId":"pay","elementInstanceKey":"10",
           "startDate":"2026-12-20T11:12:14Z"}]}""");
    api.answers("POST /v2/jobs/search", "{\"items\":[{\"jobKey\":\"11\",\"retries\":3}]}");
    api.answers(
        "POST /v2/element-instances/wait-states/search",
        """
        {"items":[{"elementInstanceKey":"10",
          "details":{"waitStateType":"JOB","jobKey":"11","jobType":"payment"}}]}""");

    // when
    Result result = api.type("instance", "9");

    // then
    assertEquals(
        """
        order, version 1: active since 2026-12-20 11:12:13

        WAITS AT  FOR                               SINCE                KEY
        pay       job payment, which no worker has  2026-12-20 11:12:14  10
        """,
        result.out());
  }

  private void answerWithAnActiveInstance() {
    api.answers(
        "GET /v2/process-instances/9",
        """
        {"processDefinitionId":"order","processDefinitionVersion":1,"state":"ACTIVE",
         "startDate":"2026-12-20T11:12:13.456Z","endDate":null}""");
  }

  @Test
  void shouldTellThatAnInstanceWaitsForAListenerOfItsProcess() {
    // given
    answerWithAnActiveInstance();
    api.answers(
        "POST /v2/element-instances/wait-states/search",
        """
        {"items":[{"elementInstanceKey":"9",
          "details":{"waitStateType":"JOB","jobKey":"11","jobType":"clean-up"}}]}""");

    // when
    Result result = api.type("instance", "9");

    // then
    assertEquals(
        """
        order, version 1: active since 2026-12-20 11:12:13

        WAITS AT  FOR           SINCE                KEY
        order     job clean-up  2026-12-20 11:12:13  9
        """,
        result.out());
  }

  @Test
  void shouldPointToJoinsIfAnInstanceWaitsForNothingElse() {
    // given
    answerWithAnActiveInstance();

    // when
    Result result = api.type("instance", "9");

    // then
    assertTrue(result.out().contains("skep modify 9 --activate GATEWAY"), result.out());
  }

  @Test
  void shouldMarkVariablesOfScopesThatHaveEnded() {
    // given
    answerWithAnActiveInstance();
    api.answers(
        "POST /v2/element-instances/search",
        "{\"items\":[{\"type\":\"CALL_ACTIVITY\",\"elementInstanceKey\":\"12\"}]}");
    api.answers(
        "POST /v2/variables/search",
        """
        {"items":[{"name":"item","value":"1","scopeKey":"10"},
          {"name":"item","value":"2","scopeKey":"12"}]}""");

    // when
    Result result = api.type("instance", "9");

    // then
    assertTrue(result.out().endsWith("10 (ended)\nitem      2      12\n"), result.out());
    assertFalse(result.out().contains("GATEWAY"), result.out());
  }

  @Test
  void shouldGiveProgramsWhatTheServerSaid() throws IOException {
    api.answers("POST /v2/jobs/search", "{\"items\":[{\"jobKey\":\"1\"}]}");
    Result result = api.type("jobs", "--json", "--type", "pay*");
    assertEquals("1", Json.MAPPER.readTree(result.out()).at("/items/0/jobKey").asText());
    assertEquals("pay*", api.requests.getFirst().json().at("/filter/type/$like").asText());
  }

  @Test
  void shouldNotLetTextsOfUsersSteerTheTerminal() {
    api.answers(
        "POST /v2/incidents/search",
        "{\"items\":[{\"incidentKey\":\"1\",\"errorMessage\":\"\\u001b[2Jgone\\nnext\"}]}");
    Result result = api.type("incidents");
    assertTrue(result.out().contains("\\u001b[2Jgone\\nnext"), result.out());
  }

  @Test
  void shouldWriteAScriptForTheShell() {
    String script = api.type("completion").out();
    assertTrue(script.startsWith("#!/usr/bin/env bash"), script);
    assertTrue(script.contains("incidents"));
    assertTrue(script.contains("_picocli_skep_broker"));
  }

  @ParameterizedTest
  @CsvSource({"UTF-8", "UTF-16LE"})
  void shouldReadVariablesBehindAByteOrderMark(String encoding, @TempDir Path folder)
      throws IOException {
    // given
    api.answers("POST /v2/process-instances", "{\"processInstanceKey\":\"5\"}");
    Path file = folder.resolve("order.json");
    Files.writeString(file, "\uFEFF{\"a\":1}", Charset.forName(encoding));

    // when
    Result result = api.type("start", "order", "-v", "@" + file);

    // then
    assertEquals(0, result.code(), result.err());
    assertEquals(1, api.requests.getFirst().json().path("variables").path("a").asInt());
  }

  @Test
  void shouldResetTheTimeOfAPartition() {
    // given
    api.answers(
        "POST /actuator/cluster/reset-time?partitionId=2",
        """
        {"partitions": [{"partitionId": 2, "previousTime": "2027-02-05T00:00:00Z", "time": "2026-12-27T00:00:00Z"}]}""");

    // when
    Result result = api.type("reset-time", "--partition", "2");

    // then
    String row = result.out().lines().toList().getLast();
    assertTrue(row.matches("2 +2027-02-0.* 2026-12-2.*"), row);
  }
}
