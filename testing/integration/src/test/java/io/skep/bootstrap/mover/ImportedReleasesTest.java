package io.skep.bootstrap.mover;

import static io.skep.bootstrap.mover.Site.task;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Refusal;
import io.skep.api.Request;
import io.skep.cli.Terminal;
import io.skep.harness.Await;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Staged versions, rollouts, releases and staging policies in exports and imports. Each test has
/// processes of its own.
@Tag("slow")
@Tag("migration")
class ImportedReleasesTest {
  private static final String TERMS =
      "{'percent':12.5,'condition':'vip','guard':{'maxIncidentPercent':5,'minInstances':7}}";

  private static Site old;
  private static Site here;

  @TempDir Path directory;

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

  private String run(int expectedCode, String command) {
    var text = new StringWriter();
    var out = new PrintWriter(text);
    var variables = Map.of("SKEP_ADDRESS", here.address, "XDG_STATE_HOME", directory.toString());
    int code = Terminal.run(out, out, variables, List.of((command + " --no-progress").split(" ")));
    assertEquals(expectedCode, code, text::toString);
    return text.toString();
  }

  private String move(String options) {
    return run(
        0, "instance import --from skep %s --models-only %s".formatted(old.address, options));
  }

  private static void assertHas(String part, String text) {
    assertTrue(text.contains(part), part + " is not in:\n" + text);
  }

  private static void send(Site site, String method, String path, String body) {
    site.api.send(
        Request.of(method, path, "application/json", body.replace('\'', '"').getBytes(UTF_8)));
  }

  private static String form(String id, String content) {
    return "{'id':'%s','type':'default','components':[],'name':'%s'}".formatted(id, content);
  }

  /// Everything about the versions of a process that does not depend on the cluster.
  private static String statusOf(Site site, String process) {
    ObjectNode status = (ObjectNode) site.api.get("/rollouts/" + process);
    for (JsonNode version : status.findParents("processDefinitionKey")) {
      ((ObjectNode) version).remove(List.of("processDefinitionKey", "deploymentKey"));
    }
    if (status.get("rollout") instanceof ObjectNode rollout)
      rollout.retain("state", "version", "percent", "condition", "guard", "isOfRelease");
    return status.retain("defaultVersion", "withheldVersions", "rollout").toString();
  }

  /// The state and the members of each release, and of the other withheld deployments.
  private static List<String> releasesOf(Site site, String prefix) {
    var all = new ArrayList<String>();
    for (JsonNode release : site.api.get("/releases").path("items")) {
      if (!release.path("members").path(0).path("id").asText().startsWith(prefix)) continue;
      var text = new StringBuilder(release.path("state") + " " + release.path("isProtected"));
      text.append(release.path("rollout").path("percent"));
      for (JsonNode member : release.path("members"))
        text.append(member.path("id")).append(member.path("version"));
      all.add(text.toString());
    }
    return all;
  }

  private static boolean hasPolicy(Site site, String process) {
    return site.api
        .get("/staging-policies")
        .findValuesAsText("processDefinitionId")
        .contains(process);
  }

  @Test
  void shouldCarryRolloutsReleasesAndPoliciesInAFile() throws IOException {
    // given
    old.deploy(task("file-a", "one"), task("file-b", "one"), form("file-form", "one"));
    old.deploy(task("file-a", "faulty"));
    old.post("/rollouts/file-a/rollback", "{'version':1}");
    old.stage(task("file-a", "three"));
    send(old, "PATCH", "/rollouts/file-a", TERMS);
    String release = old.release(task("file-b", "two"), form("file-form", "two"));
    send(old, "PATCH", "/releases/" + release + "/rollout", TERMS);
    send(old, "PUT", "/staging-policies/file-b", "");
    String keys = old.start("file-a") + " " + old.start("file-b");
    Path file = directory.resolve("all.jsonl");

    // when
    String exported =
        run(0, "instance export %s -o %s --address %s".formatted(keys, file, old.address));
    String imported = run(0, "instance import " + file);

    // then
    assertHas("its guard counts from zero", exported);
    assertHas("2 moved", imported);
    assertFalse(imported.contains("at the source"), imported);
    assertHas("\"percent\":12.5,\"condition\":\"=vip\"", statusOf(here, "file-a"));
    for (String process : List.of("file-a", "file-b"))
      assertEquals(statusOf(old, process), statusOf(here, process));
    assertEquals(releasesOf(old, "file-"), releasesOf(here, "file-"));
    assertTrue(hasPolicy(here, "file-b"));
    assertFalse(hasPolicy(here, "file-a"));

    Files.writeString(file, Files.readString(file).replace("\"STAGED\"", "\"LATER\""));
    assertHas("Expected one of [RELEASED, STAGED, ROLLED_BACK]", run(1, "instance import " + file));
  }

  @Test
  void shouldNotRollOutAPartOfARelease() throws IOException {
    // given
    old.deploy(task("part-a", "one"), task("part-b", "one"));
    String release = old.release(task("part-a", "two"), task("part-b", "broken"));
    send(old, "PATCH", "/releases/" + release + "/rollout", TERMS);
    Path file = directory.resolve("part.jsonl");
    run(
        0,
        "instance export %s -o %s --address %s".formatted(old.start("part-a"), file, old.address));
    Files.writeString(file, Files.readString(file).replace("type=\\\"broken", "kind=\\\"broken"));

    // when, then
    assertHas("its release is incomplete", run(1, "instance import --models-only " + file));
    assertHas("\"rollout\":null", statusOf(here, "part-a"));
  }

  @Test
  void shouldGiveTheSameStateAfterAnySequenceOfChanges() {
    int first = Integer.getInteger("firstSeed", 1);
    for (int seed = first; seed < first + Integer.getInteger("seeds", 12); seed++) {
      // given
      String prefix = "seed" + seed + "-";
      List<String> steps = change(prefix, new SplittableRandom(seed));
      String options = "--process %sa --process %sb".formatted(prefix, prefix);

      // when
      String output = move(options);

      // then
      String context = "-DfirstSeed=%d: %s\n%s".formatted(seed, steps, output);
      // Files that equal the default versions cannot be staged, and get those versions.
      if (output.contains("at the source)")) {
        assertTrue(output.contains("is released here, but"), context);
        continue;
      }
      for (String process : List.of(prefix + "a", prefix + "b"))
        assertEquals(statusOf(old, process), statusOf(here, process), context);
      assertEquals(releasesOf(old, prefix), releasesOf(here, prefix), context);
      assertFalse(output.contains(" here"), context);
      assertFalse(move(options).contains("deployed"), context);
    }
  }

  /// Returns the steps that the source has accepted.
  private static List<String> change(String prefix, SplittableRandom random) {
    old.deploy(task(prefix + "a", "0"), task(prefix + "b", "0"), form(prefix + "form", "0"));
    var steps = new ArrayList<String>();
    String release = "1";
    for (int step = 1; step <= 8; step++) {
      String process = prefix + (random.nextBoolean() ? "a" : "b");
      String content = "" + (random.nextInt(4) == 0 ? random.nextInt(step) : step);
      String[] files =
          random.nextBoolean()
              ? new String[] {task(process, content)}
              : new String[] {
                task(prefix + "a", content),
                task(prefix + "b", content),
                form(prefix + "form", content)
              };
      int kind = random.nextInt(10);
      try {
        switch (kind) {
          case 0 -> old.deploy(files);
          case 1 -> old.stage(files);
          case 2, 3 -> release = old.release(files);
          case 4 -> send(old, "PATCH", "/releases/" + release + "/rollout", TERMS);
          case 5 -> old.post("/releases/" + release + "/promotion", "{}");
          case 6 -> old.post("/releases/" + release + "/rollback", "{}");
          case 7 -> send(old, "PATCH", "/rollouts/" + process, TERMS);
          case 8 -> old.post("/rollouts/" + process + "/promotion", "{}");
          default -> old.post("/rollouts/" + process + "/rollback", "{'version':1}");
        }
        steps.add("%d %s %s x%d".formatted(kind, process, content, files.length));
      } catch (Refusal e) {
        assertTrue(e.status() < 500, e::toString);
      }
    }
    return steps;
  }

  @Test
  void shouldCarryAPromotedReleaseOfWhichOneProcessIsRolledBack() {
    old.deploy(task("half-a", "one"), task("half-b", "one"));
    String release = old.release(task("half-a", "two"), task("half-b", "two"));
    old.post("/releases/" + release + "/promotion", "{}");
    old.post("/rollouts/half-a/rollback", "{'version':1}");

    move("--process half-a");

    for (String process : List.of("half-a", "half-b"))
      assertEquals(statusOf(old, process), statusOf(here, process));
    assertEquals(releasesOf(old, "half-"), releasesOf(here, "half-"));
  }

  @Test
  void shouldCarryAReleaseWithoutAProcess() {
    String user =
        Site.model(
            "alone",
            "<userTask id='a'><extensionElements><zeebe:userTask/><zeebe:formDefinition formId='alone-form'/></extensionElements></userTask>");
    old.deploy(user, form("alone-form", "one"));
    send(old, "PATCH", "/releases/" + old.release(form("alone-form", "two")) + "/rollout", TERMS);

    move("--process alone");

    assertHas("ROLLING_OUT", releasesOf(here, "alone").toString());
    assertEquals(releasesOf(old, "alone"), releasesOf(here, "alone"));
  }

  @Test
  void shouldRollBackAndProtectWhatTheGuardHasStopped() {
    // given
    old.deploy(task("stopped", "one"));
    String release = old.release(task("stopped", "faulty"));
    String terms = "{'percent':100,'guard':{'maxIncidentPercent':0,'minInstances':1}}";
    send(old, "PATCH", "/releases/" + release + "/rollout", terms);
    for (int i = 0; i < 30; i++) old.start("stopped");
    for (String job :
        old.find("jobs", "{'type':'faulty','processDefinitionId':'stopped'}", "jobKey"))
      old.post("/jobs/" + job + "/failure", "{'retries':0}");
    Await.within(Duration.ofMinutes(1))
        .until("the stop", () -> statusOf(old, "stopped").contains("STOPPED_BY_GUARD"));

    // when
    String output = move("--process stopped");
    here.deploy(task("stopped", "faulty"));

    // then
    assertHas("The guard has stopped version 2 of stopped at the source", output);
    assertHas("ROLLED_BACK\" true", releasesOf(here, "stopped").toString());
    assertEquals(List.of("one"), here.jobTypes(here.start("stopped")));
  }

  @Test
  void shouldNotMakeADeletedVersionTheDefault() {
    old.deploy(task("deleted", "one"));
    old.deploy(task("deleted", "two"));
    old.start("deleted");
    String key =
        old.api.get("/rollouts/deleted").at("/defaultVersion/processDefinitionKey").asText();
    old.post("/resources/" + key + "/deletion", "{'rejectIfRunning':false}");

    move("--process deleted");

    assertEquals(List.of("one"), here.jobTypes(here.start("deleted")));
  }

  @Test
  void shouldLeaveWhatAnOperatorHasChangedHereAndSaySo() {
    // given
    old.deploy(task("again", "one"));
    old.stage(task("again", "two"));
    send(old, "PATCH", "/rollouts/again", "{'percent':5}");
    send(old, "PUT", "/staging-policies/again", "");
    move("--process again");
    here.post("/rollouts/again/rollback", "{}");
    send(here, "DELETE", "/staging-policies/again", "");

    // when
    String output = move("--process again");

    // then
    assertHas(
        "Version 2 of again is rolled back here, but rolled out to 5 % at the source", output);
    assertHas("Process again has a staging policy at the source, but not here", output);
    assertHas("\"rollout\":null", statusOf(here, "again"));
  }

  @Test
  void shouldNotRollOutAgainstTheTargetsOwnDefault() {
    here.deploy(task("own", "own"));
    old.deploy(task("own", "one"));
    old.stage(task("own", "two"));
    send(old, "PATCH", "/rollouts/own", "{'percent':100}");

    assertHas("own version 3 is not rolled out as at the source", move("--process own"));
    assertEquals(List.of("own"), here.jobTypes(here.start("own")));
  }

  @Test
  void shouldSayThatAPolicyHereHoldsTheImportBack() {
    // given
    for (Site site : List.of(old, here)) site.deploy(task("policy", "one"));
    send(here, "PUT", "/staging-policies/policy", "");
    old.deploy(task("policy", "two"));

    // when, then
    assertHas(
        "policy version 2 would not be released here, because process 'policy' has a staging policy",
        move("--process policy --dry-run"));
    assertHas("policy version 2 is held back here", move("--process policy"));
    assertHas("Version 2 of policy is staged here, but released", move("--process policy"));
    assertEquals(List.of("one"), here.jobTypes(here.start("policy")));
  }

  @Test
  void shouldSayThatAProtectedReleaseHereHoldsTheImportBack() {
    // given
    for (Site site : List.of(old, here)) site.deploy(task("held", "one"));
    here.post("/releases/" + here.release(task("held", "two")) + "/rollback", "{}");
    old.deploy(task("held", "two"), task("held-too", "two"));

    // when, then
    assertHas("'held.bpmn' belongs to a protected release", move("--process held --dry-run"));
    assertHas("is held back here", move("--process held"));
    assertEquals(List.of("one"), here.jobTypes(here.start("held")));
  }

  @Test
  void shouldRestoreTheDefaultHereAlthoughAStagedReleaseHasItsFile() {
    here.deploy(task("restored", "own"));
    here.release(task("restored", "own"), task("restored-too", "new"));
    old.deploy(task("restored", "one"));

    move("--process restored");

    assertEquals(List.of("own"), here.jobTypes(here.start("restored")));
  }

  @Test
  void shouldWarnInADryRunOfTheRolloutsThatWouldEnd() {
    // given
    for (String process : List.of("ends", "ends-release", "goes-on")) {
      for (Site site : List.of(old, here)) site.deploy(task(process, "one"));
      if (!process.equals("ends-release")) here.stage(task(process, "own"));
    }
    for (String process : List.of("ends", "goes-on"))
      send(here, "PATCH", "/rollouts/" + process, "{'percent':5}");
    String release = here.release(task("ends-release", "own"));
    send(here, "PATCH", "/releases/" + release + "/rollout", "{'percent':5}");
    old.deploy(task("ends", "two"), task("ends-release", "two"));
    old.stage(task("goes-on", "two"));
    String options = "--process ends --process goes-on";

    // when
    String predicted = move(options + " --dry-run");
    String done = move(options);

    // then
    for (String rollout : List.of("version 2 of ends", "release " + release)) {
      assertHas("would end the rollout of " + rollout, predicted);
      assertHas("has ended the rollout of " + rollout, done);
    }
    for (String output : List.of(predicted, done))
      assertFalse(output.contains("rollout of version 2 of goes-on"), output);
    assertHas("RUNNING", statusOf(here, "goes-on"));
  }
}
