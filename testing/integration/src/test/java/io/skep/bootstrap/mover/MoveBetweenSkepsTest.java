package io.skep.bootstrap.mover;

import static io.skep.bootstrap.mover.Site.caller;
import static io.skep.bootstrap.mover.Site.model;
import static io.skep.bootstrap.mover.Site.task;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.Json;
import io.skep.api.Multipart;
import io.skep.api.Request;
import io.skep.cli.Terminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `skep instance export` and `skep instance import` from a broker with one partition to one with
/// two. Each test has processes of its own.
@Tag("slow")
@Tag("migration")
class MoveBetweenSkepsTest {
  private static Site old;
  private static Site here;

  @TempDir Path directory;

  private record Result(int code, String text) {
    Result expect(int expected, String... parts) {
      assertEquals(expected, code, text);
      for (String part : parts) assertTrue(text.contains(part), part + " is not in:\n" + text);
      return this;
    }
  }

  @BeforeAll
  static void start(@TempDir Path first, @TempDir Path second) {
    old = new Site(first, 1);
    here = new Site(second, 2);
  }

  @AfterAll
  static void stop() {
    old.close();
    here.close();
  }

  @Test
  void shouldGiveEachInstanceItsVersionAndKeepTheNewestThatWasHere() throws IOException {
    // given
    here.deploy(task("versions", "own"));
    old.deploy(task("versions", "one"));
    String first = old.start("versions");
    old.deploy(task("versions", "two"));
    String second = old.start("versions");
    String job =
        old.find("jobs", "{'processInstanceKey':'%s'}".formatted(first), "jobKey").getFirst();

    // when
    move("--process versions").expect(0, "2 moved", "versions version 2, 1 at the source");
    move("--process versions").expect(0, "Files: 2 already here", "Instances: 2 already here");

    // then
    assertEquals(List.of("ACTIVE", "ACTIVE"), here.states("versions"));
    assertEquals(List.of("ACTIVE", "ACTIVE"), old.states("versions"));
    assertEquals(List.of("two"), here.jobTypes(newKey("PROCESS_INSTANCE", second)));
    assertEquals(List.of("own"), here.jobTypes(here.start("versions")));
    here.post("/jobs/" + newKey("JOB", job) + "/completion", "{}");
    assertEquals(
        List.of("2"),
        here.find(
            "process-instances",
            "{'processDefinitionId':'versions','state':'COMPLETED'}",
            "processDefinitionVersion"));
  }

  @Test
  void shouldKeepTheRulesOfEachVersionAlthoughItsBytesAreHere() throws IOException {
    // given
    String[] files = {caller("ruled", "ruled-called", "deployment"), task("ruled-called", "t")};
    here.deploy(files);
    old.deployWithRules("ruled-called.bpmn=0.4", files);
    String key = old.start("ruled");

    // when
    move("--process ruled").expect(0, "1 moved");
    move("--process ruled").expect(0, "Files: 2 already here");

    // then
    assertEquals(List.of("0.4"), rulesOfCalled(newKey("PROCESS_INSTANCE", key)));
    assertEquals(List.of("0.6"), rulesOfCalled(here.start("ruled")));
  }

  private static List<String> rulesOfCalled(String callerKey) {
    String called = "{'parentProcessInstanceKey':'%s'}".formatted(callerKey);
    String version = here.find("process-instances", called, "processDefinitionKey").getFirst();
    return here.find(
        "process-definitions", "{'processDefinitionKey':'%s'}".formatted(version), "rules");
  }

  @Test
  void shouldBringTheNewestVersionWithAnInstanceOfAnOldOne() {
    old.deploy(task("newest", "one"));
    String key = old.start("newest");
    old.deploy(task("newest", "two"));
    old.deploy(task("newest", "three"));

    move("--instance " + key).expect(0, "Files: 2 deployed", "1 moved");

    assertEquals(List.of("three"), here.jobTypes(here.start("newest")));
  }

  @Test
  void shouldNotMakeAVersionTheDefaultThatIsStagedAtTheSource() throws IOException {
    // given: only one of two processes that were staged together is promoted
    old.deploy(task("pilot", "one"), task("pilot-too", "one"));
    old.stage(task("pilot", "two"), task("pilot-too", "two"));
    old.post("/rollouts/pilot-too/promotion", "{}");
    String key =
        old.post(
                "/process-instances",
                "{'processDefinitionId':'pilot','processDefinitionVersion':2}")
            .path("processInstanceKey")
            .asText();
    old.start("pilot-too");

    // when
    move("--process pilot --process pilot-too").expect(0, "2 moved");

    // then
    assertEquals(List.of("two"), here.jobTypes(newKey("PROCESS_INSTANCE", key)));
    assertEquals(List.of("one"), here.jobTypes(here.start("pilot")));
    assertEquals(List.of("two"), here.jobTypes(here.start("pilot-too")));
  }

  @Test
  void shouldNotReleaseAProcessThatHasOnlyAStagedVersion() {
    old.stage(task("unreleased", "t"));

    move("--process unreleased --models-only").expect(0, "1 deployed");

    assertTrue(here.api.get("/rollouts/unreleased").path("defaultVersion").isNull());
  }

  @Test
  void shouldWarnIfAnImportEndsARolloutHere() {
    // given
    for (String process : List.of("ended", "untouched")) {
      here.deploy(task(process, "own"));
      here.stage(task(process, "staged"));
      var share = Json.object().put("percent", 5);
      here.api.send(Request.json("PATCH", "/rollouts/" + process, share));
    }
    old.deploy(task("ended", "one"));

    // when
    Result result = move("--process ended --models-only");

    // then
    result.expect(0, "this import has ended the rollout of version 2 of ended");
    assertFalse(result.text().contains("untouched"), result::text);
  }

  @Test
  void shouldKeepTheDefaultVersionHereRatherThanAStagedOne() {
    here.deploy(task("kept", "own"));
    here.stage(task("kept", "staged"));
    old.deploy(task("kept", "one"));
    old.start("kept");

    move("--process kept").expect(0, "1 moved");

    assertEquals(List.of("own"), here.jobTypes(here.start("kept")));
  }

  @Test
  void shouldChangeNothingInADryRun() throws IOException {
    // given
    old.deploy(caller("dry", "dry-called", "deployment"), task("dry-called", "t"));
    String key = old.start("dry");
    String dryRun = "--process dry --delete-source --dry-run";

    // when
    move(dryRun).expect(0, "dry.bpmn: would be deployed", "1 read but not checked");
    assertEquals(List.of(), here.versions("dry"));
    move("--process dry --models-only").expect(0, "Files: 2 deployed");
    move(dryRun)
        .expect(
            0, "Instance " + key + " of dry: would move", "2 elements, 1 called instance, 1 job");
    String json = move(dryRun + " --json").expect(0).text();

    // then
    JsonNode line = Json.MAPPER.readTree(json.lines().toList().get(2));
    assertEquals("WOULD_MOVE", line.path("state").asText());
    assertEquals(List.of(), here.states("dry"));
    assertEquals(List.of("ACTIVE", "ACTIVE"), old.states("dry"));
    assertFalse(Files.exists(directory.resolve("keys.csv")));
  }

  @Test
  void shouldLeaveSuspendedWhatWasSuspendedAndDeleteOnlyWhenAsked() {
    // given
    old.deploy(caller("held", "held-called", "latest"), task("held-called", "t"));
    old.post("/process-instances/" + old.start("held") + "/suspension", "{}");

    // when, then
    move("--process held --suspend-source").expect(0, "1 moved");
    assertEquals(List.of("SUSPENDED", "SUSPENDED"), old.states("held"));
    assertEquals(List.of("ACTIVE"), here.states("held-called"));

    move("--process held --delete-source").expect(0, "1 already here");
    assertEquals(List.of("TERMINATED", "TERMINATED"), old.states("held"));
    assertEquals(List.of("ACTIVE", "SUSPENDED"), here.states("held"));
  }

  @Test
  void shouldFinishAMoveThatWasInterruptedAtAnyStep() throws IOException {
    old.deploy(caller("cut", "cut-called", "latest"), task("cut-called", "t"));
    move("--process cut --models-only").expect(0);
    try (var proxy = new BreakingProxy(Map.of("old", old, "here", here))) {
      // Two suspensions, the import, the cancellation and two resumptions.
      for (int steps = 0; steps < 12; steps++) {
        // given
        String key = old.start("cut");
        String filter = "{'processDefinitionId':{'$like':'cut*'},'state':'%s'}";
        String command =
            "instance import --from skep %s --address %s --process cut --delete-source"
                .formatted(proxy.address("old"), proxy.address("here"));

        // when
        proxy.breakAfter(steps);
        type(command + table()).expect(1, "suspended for their move: 1");
        int there = old.find("process-instances", filter.formatted("ACTIVE"), "state").size();
        int moved = here.find("process-instances", filter.formatted("ACTIVE"), "state").size();
        proxy.breakAfter(Integer.MAX_VALUE);
        if (steps == 3) type(command.replace(" --delete-source", "")).expect(1, "Instances: none");
        type(command + table()).expect(0);

        // then
        assertTrue(there == 0 || moved == 2 * steps, "It ran in both places after " + steps);
        assertEquals(List.of("TERMINATED"), old.states("cut").stream().distinct().toList());
        assertEquals(List.of("ACTIVE"), here.states("cut").stream().distinct().toList());
        assertEquals(2 * (steps + 1), here.states("cut").size());
        assertFalse(newKey("PROCESS_INSTANCE", key).isEmpty());
      }
    }
  }

  @Test
  void shouldLeaveAnInstanceAtTheSourceThatChangesThereDuringItsMove() throws IOException {
    // given
    old.deploy(task("changes", "t"));
    String key = old.start("changes");
    try (var proxy = new BreakingProxy(Map.of("here", here))) {
      proxy.afterChange(
          path -> {
            if (path.endsWith("import"))
              old.post("/process-instances/" + key + "/resumption", "{}");
          });

      // when
      type("instance import --from skep %s --address %s --process changes --delete-source"
              .formatted(old.address, proxy.address("here")))
          .expect(1, "it has changed", "1 refused");
    }

    // then
    assertEquals(List.of("ACTIVE"), old.states("changes"));
    assertEquals(List.of("TERMINATED"), here.states("changes"));
    move("--process changes --delete-source").expect(1, "--again");
    move("--instance " + key + " --delete-source --again").expect(0, "1 moved");
    assertEquals(List.of("ACTIVE", "TERMINATED"), here.states("changes"));
  }

  @Test
  void shouldNotDeleteAnInstanceOfWhichACopyRunsHere() {
    old.deploy(task("both", "t"));
    old.start("both");
    move("--process both").expect(0);

    move("--process both --delete-source").expect(1, "runs both here and at the source");

    assertEquals(List.of("ACTIVE"), old.states("both"));
  }

  @Test
  void shouldSayThatAnInstanceWhichHasMovedWaitsForAListenerAtTheSource() {
    old.deploy(
        model(
            "parting",
            "<userTask id='a'><extensionElements><zeebe:userTask/><zeebe:taskListeners><zeebe:taskListener eventType='canceling' type='bye'/></zeebe:taskListeners></extensionElements></userTask>"));
    old.start("parting");
    move("--process parting --delete-source").expect(0, "1 moved");

    move("--process parting --delete-source").expect(1, "waits for a listener");

    assertEquals(List.of("ACTIVE"), here.states("parting"));
  }

  @Test
  void shouldResumeAtTheSourceWhatIsRefusedHere() {
    old.deploy(task("foreign", "t"));
    old.start("foreign");
    old.start("foreign");

    // This cluster has no tenants.
    move("--process foreign --delete-source --map-tenant <default>=shop")
        .expect(1, "foreign.bpmn: refused", "for the same reason as", "2 refused");

    assertEquals(List.of("ACTIVE", "ACTIVE"), old.states("foreign"));
  }

  @Test
  void shouldPauseStartTimersUntilAskedAndFireNoDateOfAnOldVersion() {
    // given
    String timed =
        task("timed", "t")
            .replace(
                "<startEvent id='start'/>",
                "<startEvent id='start'><timerEventDefinition>%s</timerEventDefinition></startEvent>");
    old.post(
        "/start-timers/suspension", "{'processDefinitionId':'timed','evenIfNotDeployed':true}");
    old.deploy(timed.formatted("<timeDate>2020-01-01T00:00:00Z</timeDate>"));
    old.deploy(timed.formatted("<timeCycle>R/P1D</timeCycle>"));
    String filter = "{'processDefinitionId':'timed'}";

    // when, then
    move("--process timed").expect(0, "are paused here: timed");
    move("--process timed").expect(0, "are paused here: timed");
    assertEquals(List.of("true"), here.find("timers", filter, "isSuspended"));
    move("--process timed --models-only --start-timers").expect(0);
    assertEquals(List.of("false"), here.find("timers", filter, "isSuspended"));

    old.deploy(timed.formatted("<timeCycle>R/P2D</timeCycle>"));
    move("--process timed").expect(0, "1 deployed");
    assertEquals(List.of("false"), here.find("timers", filter, "isSuspended"));
    assertEquals(List.of(), here.states("timed"));
  }

  @Test
  void shouldCarryFormsAndDocumentsInAFile() {
    // given
    String form = "{'id':'sheet','type':'default','components':[],'schemaVersion':%d}";
    here.deploy(form.formatted(9));
    old.deploy(
        form.formatted(1),
        model(
            "filed",
            "<userTask id='a'><extensionElements><zeebe:userTask/><zeebe:formDefinition formId='sheet'/></extensionElements></userTask>"));
    JsonNode scan =
        old.api.send(
            new Multipart().file("file", "a.txt", "scan".getBytes(UTF_8)).postTo("/documents"));
    old.start("filed", Json.object().set("scan", scan));
    old.deploy(form.formatted(2));
    Path file = directory.resolve("all.jsonl.gz");

    // when
    type("instance export --process filed -o " + file + " --address " + old.address)
        .expect(0, "1 instance");
    type("instance import " + file).expect(0, "1 moved");

    // then
    String task =
        here.find("user-tasks", "{'processDefinitionId':'filed'}", "userTaskKey").getFirst();
    String schema = here.api.get("/user-tasks/" + task + "/form").path("schema").asText();
    assertEquals(form.formatted(1).replace('\'', '"'), schema);
    byte[] content = here.api.bytes("/documents/" + scan.path("documentId").asText());
    assertEquals("scan", new String(content, UTF_8));
  }

  @Test
  void shouldCarryTheNotesOfInstancesAndIncidents() {
    // given
    old.deploy(caller("noted", "noted-called", "latest"), task("noted-called", "t"));
    String key = old.start("noted");
    String ofCalled = "{'processDefinitionId':'noted-called'}";
    String job = old.find("jobs", ofCalled, "jobKey").getFirst();
    old.post("/process-instances/" + key + "/notes", "{'text':'Call first'}");
    for (String text : List.of("Resolved", "Open")) {
      old.post("/jobs/" + job + "/failure", "{'retries':0}");
      String incident =
          old.find("incidents", "{'jobKey':'%s','state':'ACTIVE'}".formatted(job), "incidentKey")
              .getFirst();
      old.post("/incidents/" + incident + "/notes", "{'text':'%s'}".formatted(text));
      if (text.equals("Open")) break;
      old.post("/incidents/" + incident + "/resolution", "{'withCurrentInputs':true}");
    }

    // when
    move("--process noted --strict").expect(0, "1 moved");

    // then
    for (String text : List.of("Call first", "Resolved", "Open")) {
      String filter = "{'text':'%s'}".formatted(text);
      for (String field : List.of("type", "author", "creationTime", "elementId"))
        assertEquals(old.find("notes", filter, field), here.find("notes", filter, field));
    }
    assertEquals(
        here.find("incidents", ofCalled, "incidentKey"),
        here.find("notes", "{'text':'Open'}", "incidentKey"));
    assertEquals(
        here.find("process-instances", ofCalled, "processInstanceKey"),
        here.find("notes", "{'text':'Resolved'}", "processInstanceKey"));
  }

  @Test
  void shouldInstallNothingOfAFileThatIsCutOrContradictsItself() throws IOException {
    // given
    old.deploy(task("faulty", "t"));
    String keys = old.start("faulty") + " " + old.start("faulty");
    Path file = directory.resolve("faulty.jsonl");
    type("instance export " + keys + " -o " + file + " --address " + old.address).expect(0);
    String whole = Files.readString(file);
    int last = whole.lastIndexOf("\"elementId\":\"a\"");
    String before = whole.substring(0, last);
    String rest = whole.substring(last);

    // when, then
    Files.writeString(file, before);
    type("instance import " + file).expect(1, "line 3", "The file is truncated");
    Files.writeString(file, before + rest.replaceFirst("\"a\"", "\"b\""));
    type("instance import " + file).expect(1, "line 3", "$.children[0].elementId");
    assertEquals(List.of(), here.versions("faulty"));

    Files.writeString(file, before + rest.replaceFirst("SERVICE_TASK", "USER_TASK"));
    type("instance import " + file).expect(1, "line 3", "$.children[0].type", "--skip-refused");
    assertEquals(List.of(), here.states("faulty"));

    type("instance import --skip-refused " + file).expect(1, "1 moved, 1 refused");
    Files.writeString(file, whole);
    type("instance import " + file).expect(0, "1 moved, 1 already here");
    assertEquals(List.of("ACTIVE", "ACTIVE"), here.states("faulty"));
  }

  @Test
  void shouldRefuseToMoveAClusterIntoItselfByAnotherAddress() throws IOException {
    old.deploy(task("self", "t"));
    try (var proxy = new BreakingProxy(Map.of("old", old))) {
      type("instance import --from skep %s --address %s"
              .formatted(old.address, proxy.address("old")))
          .expect(2, "Expected another cluster");
    }
  }

  private Result move(String options) {
    return type("instance import --from skep " + old.address + " " + options + table());
  }

  private String table() {
    return " --table " + directory.resolve("keys.csv");
  }

  /// Fails unless the table has exactly one.
  private String newKey(String type, String id) throws IOException {
    String start = type + "," + id + ",";
    List<String> rows = Files.readAllLines(directory.resolve("keys.csv"));
    List<String> found = rows.stream().filter(row -> row.startsWith(start)).toList();
    assertEquals(1, found.size(), rows.toString());
    return found.getFirst().substring(start.length());
  }

  private Result type(String command) {
    var text = new StringWriter();
    var out = new PrintWriter(text);
    var variables = Map.of("SKEP_ADDRESS", here.address, "XDG_STATE_HOME", directory.toString());
    int code = Terminal.run(out, out, variables, List.of((command + " --no-progress").split(" ")));
    return new Result(code, text.toString());
  }
}
