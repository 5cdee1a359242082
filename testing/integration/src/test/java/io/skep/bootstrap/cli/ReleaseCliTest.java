package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.assertContains;
import static io.skep.bootstrap.cli.CliFixture.eventually;
import static io.skep.bootstrap.cli.CliFixture.masked;
import static io.skep.bootstrap.cli.CliFixture.parse;
import static io.skep.bootstrap.cli.CliFixture.rows;
import static io.skep.bootstrap.cli.Models.element;
import static io.skep.bootstrap.cli.Models.process;
import static io.skep.bootstrap.cli.Models.task;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.cli.Shell.Result;
import io.skep.cli.StubServer.Response;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// The commands of `skep release`, and what `skep deploy` does to releases.
@Tag("slow")
@Tag("cli")
class ReleaseCliTest {
  private static final String ORDER_1 = process("order", task("pay"));
  private static final String ORDER_2 = process("order", task("pay"), task("ship"));
  private static final String ORDER_3 = process("order", task("pay"), task("bill"));
  private static final String REFUND = process("refund", task("credit"));
  private static final String RATE_7 = Models.RATE.replace("<text>5</text>", "<text>7</text>");
  private static final String QUOTE = process("quote", rating("latest"), task("offer"));

  @RegisterExtension final CliFixture skep = new CliFixture();

  @TempDir Path folder;

  private static String rating(String binding) {
    return element(
        "businessRuleTask",
        "rating",
        "<zeebe:calledDecision decisionId='rate' resultVariable='rate' bindingType='%s'/>"
            .formatted(binding));
  }

  private static String caller(String binding, String nextTask) {
    String call = "<zeebe:calledElement processId='order' bindingType='%s'/>".formatted(binding);
    return process("shop", element("callActivity", "call", call), task(nextTask));
  }

  /// Writes the models into a new directory, and returns it as an argument.
  private String files(String... models) {
    try {
      Path directory = Files.createTempDirectory(folder, "models");
      for (String model : models) {
        String name =
            model.contains("<decision ")
                ? "rates.dmn"
                : model.split("<process id='|' isExec", -1)[1] + ".bpmn";
        Files.writeString(directory.resolve(name), model);
      }
      return "'" + directory + "'";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String deploy(String... models) {
    return skep.json("deploy " + files(models)).get("deploymentKey").asText();
  }

  private String stage(String... models) {
    return skep.ok("release stage -q " + files(models)).strip();
  }

  private String stateOf(String release) {
    return skep.json("release show " + release).get("state").asText();
  }

  private int startedVersion(String arguments) {
    return skep.json("start " + arguments).get("processDefinitionVersion").asInt();
  }

  private int versionOf(String instance) {
    return skep.post(
            "/v2/process-instances/search",
            "{'filter':{'processInstanceKey':'%s'}}".formatted(instance))
        .at("/items/0/processDefinitionVersion")
        .asInt();
  }

  /// Starts `shop`, and returns its version and that of the `order` that it has called.
  private String calledVersions() {
    String shop = skep.start("shop");
    String filter = "{'filter':{'parentProcessInstanceKey':'%s'}}".formatted(shop);
    JsonNode called = skep.post("/v2/process-instances/search", filter).at("/items/0");
    return versionOf(shop) + " calls " + called.get("processDefinitionVersion");
  }

  private String quotedRate() {
    return skep.variables(skep.start("quote -s amount=20")).getLast();
  }

  private void stopByGuard(String release) {
    skep.ok("release roll-out %s --percent 100 --guard 0 --min-instances 1".formatted(release));
    eventually(
        () -> {
          String instance = skep.start("order");
          if (versionOf(instance) > 1) skep.ok("job fail " + skep.jobOf(instance));
          assertEquals("STOPPED_BY_GUARD", stateOf(release));
        });
  }

  /// Runs a plain deployment that must change no default, and returns the message.
  private String heldBack(String... models) {
    Result result = skep.run("deploy " + files(models));
    assertEquals(1, result.code(), result::toString);
    assertEquals("", result.out());
    assertEquals(1, result.err().lines().count(), result::err);
    return result.err();
  }

  @Test
  void shouldPrintTheMembersTheKeyAndTheNextCommand() {
    deploy(ORDER_1, REFUND);

    String out = skep.ok("release stage " + files(ORDER_2, REFUND, Models.RATE));

    assertEquals(
        List.of(
            "TYPE ID VERSION DEFAULT CHANGE",
            "process order 2 1 differs from version 1",
            "process refund 2 1 same as version 1",
            "decisions rates (rates.dmn) 1 none new",
            "Staged release ################, which gets no instances yet. Next:",
            " skep release roll-out ################ --percent 5"),
        rows(out));
    String key = stage(ORDER_2, REFUND, Models.RATE);
    assertContains("Staged release " + key, out);
    assertEquals(1, startedVersion("order"));
    skep.ok(out.lines().toList().getLast().replace("skep ", ""));
    String again = "release stage " + files(ORDER_2, REFUND, Models.RATE);
    assertContains(
        "has the same files, and is rolling out. Next:\n  skep release show " + key,
        skep.ok(again));
    assertEquals(key, skep.json(again).at("/release/deploymentKey").asText());
    assertEquals(2, skep.run(again + " -q --json").code());
    assertEquals(
        List.of(
            "KEY STATE MEMBERS ROLLOUT",
            "################ rolling out order v2, refund v2, rates v1 5 %"),
        rows(skep.ok("release list")));
  }

  @Test
  void shouldAdviseThePromotionOfNewFiles() {
    assertContains("No releases", skep.ok("release list"));

    String out = skep.ok("release stage " + files(ORDER_1));

    assertContains(
        "Promoted release", skep.ok(out.lines().toList().getLast().replace("skep ", "")));
    assertEquals(1, startedVersion("order"));
  }

  @Test
  void shouldGiveNoKeyAfterAChangeWasReverted() {
    deploy(ORDER_1);
    stage(ORDER_2);

    Result quiet = skep.run("release stage -q " + files(ORDER_1));

    String nothing = "Nothing was staged: the files are the same as the default versions\n";
    assertEquals(List.of(0, "", nothing), List.of(quiet.code(), quiet.out(), quiet.err()));
    assertEquals(nothing, skep.ok("release stage " + files(ORDER_1)));
    assertFalse(skep.json("release stage " + files(ORDER_1)).has("release"));
    assertEquals(2, skep.run("release promote ''").code());
  }

  @Test
  void shouldNotReleaseAnotherVersionWhenAPromotionIsRepeated() {
    deploy(ORDER_1);
    String second = stage(ORDER_2);
    skep.ok("release roll-out %s --percent 5".formatted(second));
    String third = stage(ORDER_3);

    skep.ok("release promote " + second);
    skep.ok("release promote " + second);

    assertEquals(2, startedVersion("order"));
    assertEquals("STAGED", stateOf(third));
  }

  @Test
  void shouldRefuseAnAmbiguousCommandForOneProcess() {
    deploy(ORDER_1);
    skep.ok("deploy --staged " + files(ORDER_2));
    skep.ok("deploy --staged " + files(ORDER_1));
    assertContains("Name the version", skep.fails("process promote order"));

    skep.ok("process set-rollout order --version 2 --percent 0");
    skep.ok("deploy --staged " + files(ORDER_3));
    assertContains("Name the version", skep.fails("process promote order"));
    assertContains(
        "version 3 is staged", skep.fails("process promote order --and-migrate --dry-run"));
    assertEquals(1, startedVersion("order"));
  }

  @Test
  void shouldKeepAStoppedReleaseStopped() {
    deploy(ORDER_1, REFUND);
    String key = stage(ORDER_2, REFUND);
    stopByGuard(key);
    String confirm = "skep release rollback " + key;

    assertContains(confirm, heldBack(ORDER_2, REFUND));
    Result retried = skep.run("release stage -q " + files(ORDER_2, REFUND));
    assertEquals(List.of(1, ""), List.of(retried.code(), retried.out()));
    assertContains("which the guard has stopped", retried.err());
    String other = stage(ORDER_2, process("refund", task("repay")));
    assertContains(confirm, skep.fails("release roll-out %s --percent 5".formatted(other)));
    assertContains(confirm, skep.fails("release promote " + key));
    assertContains(
        "The guard has stopped", skep.fails("release promote --and-migrate --dry-run " + key));
    assertContains("The guard has stopped", skep.fails("release show --check " + key));

    assertEquals(1, startedVersion("order"));
    String shown = skep.ok("release show " + key);
    assertContains("State:       stopped by guard\n", shown);
    assertContains("\nReason: ", shown);
    assertContains("ends its alert:\n  " + confirm, shown);
    assertContains("ends its alert:\n  " + confirm, skep.ok("process show-rollout order"));
    skep.ok("release rollback " + key);
    assertContains("which was rolled back", skep.fails("release stage " + files(ORDER_2, REFUND)));
    assertContains("skep release promote " + key, heldBack(ORDER_2, REFUND));
    skep.ok("release promote " + key);
    assertEquals(2, startedVersion("order"));
  }

  @Test
  void shouldKeepARolloutRunningWhileOldAndNewReplicasStart() {
    deploy(ORDER_1, REFUND, Models.RATE);
    String key = stage(ORDER_2, REFUND, Models.RATE);
    skep.ok("release roll-out %s --percent 0".formatted(key));

    String message = heldBack(ORDER_2, REFUND, Models.RATE).strip();
    assertContains("unchanged", skep.ok("deploy " + files(ORDER_1, REFUND, Models.RATE)));

    assertContains("skep release promote " + key, message);
    skep.ok("release show --check " + key);
    assertEquals(1, startedVersion("order"));
    eventually(() -> assertContains(message, skep.ok("access audit --json")));
    Result json = skep.run("deploy --json " + files(ORDER_2, REFUND, Models.RATE));
    assertEquals(1, json.code());
    assertEquals("IGNORED", parse(json.out()).at("/release/outcome").asText());

    skep.ok("release promote " + key);
    assertContains("skep release rollback " + key, heldBack(ORDER_1, REFUND, Models.RATE));
    assertEquals(2, startedVersion("order"));
  }

  @Test
  void shouldNotAdviseThePromotionOfAReleaseWithOtherFiles() {
    deploy(ORDER_1, REFUND);
    stage(ORDER_2, process("refund", task("repay")));

    assertContains("stage them with 'skep release stage'", heldBack(ORDER_2, REFUND));
  }

  @Test
  void shouldKeepTheRolloutOfOneProcessIfTheFilesEqualTheDefaults() {
    deploy(ORDER_1, REFUND, Models.RATE);
    skep.ok("deploy --staged " + files(ORDER_2, REFUND, Models.RATE));
    skep.ok("process promote order");
    skep.ok("deploy --staged " + files(ORDER_3, REFUND, Models.RATE));
    skep.ok("process set-rollout order --percent 5");

    deploy(ORDER_2, REFUND, Models.RATE);

    skep.ok("process show-rollout order --check");
  }

  @Test
  void shouldStillRollBackWithOlderFilesWithoutReleases() {
    deploy(ORDER_1);
    deploy(ORDER_2);

    deploy(ORDER_1);

    assertEquals(3, startedVersion("order"));
  }

  @Test
  void shouldStageAPlainDeploymentBecauseOfAPolicy() {
    assertContains("not deployed", skep.fails("release add-policy order"));
    deploy(ORDER_1);
    skep.ok("release add-policy order");
    assertEquals("PROCESS\norder\n", skep.ok("release list-policies"));

    deploy(ORDER_1);
    String message = heldBack(ORDER_2);

    assertContains("has a staging policy", message);
    assertContains("skep release promote " + skep.single("release list", "deploymentKey"), message);
    assertEquals(1, startedVersion("order"));
    skep.ok("release remove-policy order");
    assertContains("No staging policies", skep.ok("release list-policies"));
    deploy(ORDER_3);
    assertEquals(3, startedVersion("order"));
  }

  @Test
  void shouldReportToOtherCallersThatTheirFilesAreNotTheDefault() {
    deploy(ORDER_1);
    skep.ok("release add-policy order");

    var ofSkepDev =
        assertThrows(
            IllegalStateException.class,
            () -> skep.embedded().deploy(Map.of("order.bpmn", ORDER_2.getBytes(UTF_8))));
    String form =
        "--b\r\nContent-Disposition: form-data; name=\"data\"; filename=\"order.bpmn\"\r\n\r\n%s\r\n--b--\r\n"
            .formatted(ORDER_3);
    JsonNode ofCamunda7 =
        skep.post("/engine-rest/deployment/create", "multipart/form-data; boundary=b", form);

    assertContains("has a staging policy", ofSkepDev.getMessage());
    assertContains("has a staging policy", ofCamunda7.get("findings").toString());
    assertEquals(1, startedVersion("order"));
  }

  @Test
  void shouldKeepTheVersionThatAPromotionHasJustReplaced() {
    deploy(ORDER_3);
    deploy(ORDER_1);
    String key = stage(ORDER_2);
    skep.ok("release promote " + key);

    String out = skep.ok("process delete-versions --all --keep 1 --yes");

    assertContains("keep: just replaced by release " + key, out);
    assertContains("Deleted 1 of 2 old versions", out);
    assertContains("skep release rollback " + key, heldBack(ORDER_1));
  }

  @Test
  void shouldReleaseACallerTogetherWithItsCalledProcess() {
    deploy(caller("latest", "old"), ORDER_1);
    String key = stage(caller("latest", "new"), ORDER_2);
    skep.ok("release roll-out %s --percent 50".formatted(key));

    var seen = new TreeSet<String>();
    for (int i = 0; i < 12; i++) seen.add(calledVersions());

    assertEquals(Set.of("1 calls 1", "2 calls 2"), seen);
    assertContains("Release:     " + key, skep.ok("process show-rollout order"));
    assertContains(key, skep.ok("process list-rollouts"));
    assertContains("skep release", skep.fails("process promote order"));
    skep.ok("release promote " + key);
    assertEquals("2 calls 2", calledVersions());
  }

  @Test
  void shouldRollBackAllOfAPlainDeployment() {
    deploy(caller("deployment", "old"), ORDER_1);
    String key = deploy(caller("deployment", "new"), ORDER_2);

    Result alone = skep.run("process rollback order --to-version 1");

    assertContains(
        "still in use: process 'shop'. To roll them back, run 'skep release rollback " + key,
        alone.err());
    skep.ok("release rollback " + key);
    assertEquals("1 calls 1", calledVersions());
  }

  @Test
  void shouldWithholdADecisionAfterItsProcessVersionIsDeleted() {
    deploy(QUOTE, REFUND, Models.RATE);
    String key = deploy(QUOTE, REFUND, RATE_7);
    assertEquals("rate=5", quotedRateAfter("release rollback " + key));

    for (JsonNode member : skep.json("release show " + key).get("members"))
      if (member.get("id").asText().equals("quote"))
        skep.post("/v2/resources/%s/deletion".formatted(member.get("key").asText()), "{}");

    assertEquals("rate=5", quotedRate());
    assertEquals("5", skep.json("evaluate rate -s amount=20").get("output").asText());
  }

  private String quotedRateAfter(String command) {
    skep.ok(command);
    return quotedRate();
  }

  @Test
  void shouldRollOutADecisionAlone() {
    deploy(QUOTE, Models.RATE);
    String key = stage(RATE_7);
    assertEquals("rate=5", quotedRate());

    assertEquals("rate=7", quotedRateAfter("release roll-out %s --percent 100".formatted(key)));

    eventually(
        () ->
            assertEquals(
                """
                Release:     ################
                State:       rolling out
                Rollout:     the release gets 100 % of the new instances
                Guard:       none
                Since:       ####-##-## ##:##:## UTC
                Instances:   1, of which 0 had an incident

                TYPE       ID                 VERSION  DEFAULT  CHANGE
                decisions  rates (rates.dmn)  2        1        differs from version 1
                """,
                masked(skep.ok("release show --check " + key))));
    assertEquals("rate=5", quotedRateAfter("release rollback " + key));
    assertContains("it is rolled back", skep.fails("release show --check " + key));
  }

  @Test
  void shouldCompareEachProcessAndFailIfAnUnchangedOneIsWorse() {
    deploy(ORDER_1, REFUND);
    String key = stage(ORDER_2, REFUND);
    skep.ok("release roll-out %s --percent 100".formatted(key));
    skep.start("order");

    String out = skep.ok("release show --check " + key);

    assertContains("\nProcess order\nInstances that started since", out);
    assertContains("\nProcess refund: ", out);
    assertEquals(
        1,
        skep.json("release show " + key).at("/members/0/comparison/candidate/instances").asInt());
    skep.proxy.on(
        "GET /v2/rollouts/refund/comparison",
        skep.patched("{'verdict':'WORSE','summary':'Worse.'}"));
    assertContains("Process refund: Worse.\n", skep.fails("release show --check " + key));
  }

  @Test
  void shouldShowTheComparisonOfAProcessWhoseDecisionHasChanged() {
    deploy(QUOTE, Models.RATE);
    String key = stage(QUOTE, RATE_7);
    skep.ok("release roll-out %s --percent 100".formatted(key));
    skep.start("quote -s amount=20");

    String out = skep.ok("release show " + key);

    assertContains("\nProcess quote\nInstances that started since", out);
    assertContains("\nMEASURE ", out);
  }

  @Test
  void shouldMigrateOnlyTheInstancesThatWouldKeepTheOtherFiles() {
    String bound = process("bound", task("first"), rating("deployment"));
    deploy(ORDER_1, REFUND, QUOTE, bound, Models.RATE);
    List<String> old = startAll();
    String key = stage(ORDER_2, REFUND, QUOTE, bound, RATE_7);
    String promote = "release promote " + key;

    assertEquals(2, skep.run(promote + " --and-migrate").code());
    assertContains("Nothing was changed", skep.ok(promote + " --and-migrate --dry-run"));
    assertEquals("STAGED", stateOf(key));
    String counted = skep.ok(promote);
    assertContains("Version 1 of order has 1 running instance\n", counted);
    assertContains("  skep instance migrate --process bound --version 1 --to-version 2\n", counted);
    assertEquals(2, skep.json(promote + " --and-migrate --yes").get("otherVersions").size());
    assertEquals(List.of(2, 1, 1, 2), old.stream().map(this::versionOf).toList());

    List<String> young = startAll();
    stage(ORDER_3);
    String ofOtherRelease = skep.start("order --process-version 3");
    skep.ok("release rollback %s --and-migrate --yes".formatted(key));
    assertEquals(List.of(1, 2, 1, 1), young.stream().map(this::versionOf).toList());
    assertEquals(3, versionOf(ofOtherRelease));
  }

  private List<String> startAll() {
    return List.of(
        skep.start("order"),
        skep.start("refund"),
        skep.start("quote -s amount=20"),
        skep.start("bound"));
  }

  @Test
  void shouldSayThatTheRollbackStaysIfAMigrationIsRejected() {
    deploy(ORDER_1);
    String key = deploy(ORDER_2);
    skep.ok("job complete " + skep.jobOf(skep.start("order")));

    String err = skep.fails("release rollback %s --and-migrate --yes".formatted(key));

    assertContains("Release %s was rolled back, but not all running instances".formatted(key), err);
    assertEquals(1, startedVersion("order"));
    skep.ok(
        "release rollback %s --and-migrate --yes --map ship=pay --recreate-jobs".formatted(key));
  }

  @Test
  void shouldPrintNoKeyIfTheStateOfTheReleaseIsUnknown() {
    skep.proxy.once("GET /v2/releases/*", _ -> Response.problem(503, "No leader"));

    Result result = skep.run("release stage -q " + files(ORDER_1));

    assertEquals(List.of(1, ""), List.of(result.code(), result.out()));
    assertContains("its state is unknown", result.err());
    assertContains("There is no release 7", skep.fails("release show 7"));
  }

  @Test
  void shouldNeedThePermissionToDeployForEveryChange() {
    deploy(ORDER_1, REFUND);
    String key = stage(ORDER_2, REFUND);
    skep.ok("release add-policy order");
    skep.ok("access add-member tenant:<default> user:kim");
    assertContains("There is no release", skep.runAs("kim", "release show " + key).err());
    assertContains("No staging policies", skep.runAs("kim", "release list-policies").out());
    skep.ok("access grant user:kim process-definition order read-process-definition");
    assertContains("No releases", skep.runAs("kim", "release list").out());
    skep.ok("access grant user:kim process-definition refund read-process-definition");
    eventually(() -> assertContains(key, skep.runAs("kim", "release list").out()));

    for (String change : changes(key, "")) {
      Result refused = skep.runAs("kim", change);
      assertContains("Permission denied", refused.err());
      assertEquals(1, refused.code());
    }

    assertEquals("STAGED", stateOf(key));
    skep.ok("access add-member tenant:<default> user:ci");
    skep.ok("access grant user:ci resource '*' create");
    for (String change : changes(key, "")) {
      Result allowed = skep.runAs("ci", change);
      assertEquals(0, allowed.code(), () -> change + ": " + allowed);
    }
  }

  private List<String> changes(String key, String tenantOption) {
    return List.of(
        "release stage " + files(ORDER_3) + tenantOption,
        "release roll-out %s --percent 5".formatted(key),
        "release promote " + key,
        "release rollback " + key,
        "release add-policy order" + tenantOption,
        "release remove-policy order" + tenantOption);
  }

  @Test
  void shouldKeepTenantsApart() {
    deploy(ORDER_1);
    skep.ok("deploy --tenant eu " + files(ORDER_1));
    skep.ok("release add-policy order --tenant eu");
    String key = skep.ok("release stage -q --tenant eu " + files(ORDER_2)).strip();
    skep.ok("access add-member tenant:<default> user:kim");
    skep.ok("access grant user:kim resource '*' create");

    for (String change : changes(key, " --tenant eu"))
      assertEquals(1, skep.runAs("kim", change).code(), change);

    assertContains("There is no release", skep.runAs("kim", "release show " + key).err());
    assertContains("No releases", skep.runAs("kim", "release list").out());
    assertContains("No staging policies", skep.runAs("kim", "release list-policies").out());
    assertFalse(skep.runAs("kim", "release list --tenant eu").out().contains(key));
    assertEquals(List.of("PROCESS TENANT", "order eu"), rows(skep.ok("release list-policies")));
    assertEquals(List.of(), skep.list("release list --tenant <default>", "deploymentKey"));
    assertTrue(skep.ok("release show " + key).contains("Tenant:      eu\nState:       staged\n"));
    assertNotEquals(key, deploy(ORDER_2));
    assertEquals(2, startedVersion("order"));
    assertEquals(1, startedVersion("order --tenant eu"));
  }
}
