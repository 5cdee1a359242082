package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.assertContains;
import static io.skep.bootstrap.cli.CliFixture.eventually;
import static io.skep.bootstrap.cli.CliFixture.masked;
import static io.skep.bootstrap.cli.CliFixture.rows;
import static io.skep.bootstrap.cli.Models.element;
import static io.skep.bootstrap.cli.Models.process;
import static io.skep.bootstrap.cli.Models.task;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.cli.Shell.Result;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Commands that manage access, and commands of users who lack permissions.
@Tag("slow")
@Tag("cli")
class AccessCommandsTest {
  @RegisterExtension final CliFixture skep = new CliFixture();

  private void createGroup(String id) {
    skep.post("/v2/groups", "{'groupId':'" + id + "','name':'IT'}");
  }

  /// Lets the user `bob` use the default tenant, with the given permissions.
  private void admitBob(String... grants) {
    skep.ok("access add-member tenant:<default> user:bob");
    for (String grant : grants) skep.ok("access grant user:bob " + grant);
  }

  @Test
  void shouldGrantOnAnIdOrAPropertyOfTasksAndRevoke() {
    skep.post(
        "/v2/mapping-rules",
        "{'mappingRuleId':'eu','name':'EU','claimName':'region','claimValue':'eu'}");

    String granted = skep.ok("access grant mapping-rule:eu message a:b create,read");
    skep.ok("access grant user:ada user-task assignee read UPDATE");

    assertEquals("Created authorization ################\n", masked(granted));
    assertEquals(
        List.of(
            "KEY OWNER TYPE RESOURCE PERMISSIONS",
            "################ user:ada USER_TASK assignee READ, UPDATE",
            "################ mapping-rule:eu MESSAGE a:b CREATE, READ"),
        rows(skep.ok("access list authorizations")).subList(0, 3));
    assertEquals(
        "assignee",
        skep.json("access list authorizations").at("/items/0/resourcePropertyName").asText());

    String key = granted.replaceAll("\\D", "");
    assertEquals("Revoked " + key + "\n", skep.ok("access revoke " + key));
    assertFalse(skep.ok("access list authorizations").contains(key));
  }

  @Test
  void shouldChangeAndListMembersOfAllKinds() {
    createGroup("north/east 1");

    assertEquals(
        "user:a+b is now a member of group:north/east 1\n",
        skep.ok("access add-member 'group:north/east 1' user:a+b"));
    skep.ok("access add-member 'group:north/east 1' client:job");
    skep.ok("access add-member role:admin 'group:north/east 1'");

    assertEquals(
        "GROUP ID      NAME  DESCRIPTION\nnorth/east 1  IT\n", skep.ok("access list groups"));
    assertEquals("MEMBER\nuser:a+b\nclient:job\n", skep.ok("access list 'group:north/east 1'"));
    assertEquals("MEMBER\ngroup:north/east 1\n", skep.ok("access list role:admin"));

    skep.ok("access remove-member role:admin 'group:north/east 1'");
    assertEquals("role:admin has no members\n", skep.ok("access list role:admin"));
  }

  @Test
  void shouldExplainAMissingPermissionAndWhatComesNear() {
    createGroup("sales");
    skep.post("/v2/roles", "{'roleId':'clerk','name':'Clerk'}");
    skep.ok("access add-member group:sales user:ada");
    skep.ok("access add-member role:clerk group:sales");
    skep.ok("access grant role:clerk message paid create,read");

    assertEquals(
        """
        No
        No authorization grants READ on MESSAGE for 'sent' or * to the user 'ada', directly or through a membership.
        Groups: sales
        Roles: clerk
        No claims were given, so mapping rules, groups and roles that depend on a token's claims are not included.
        These authorizations apply to a different resource or permission:
        KEY               FROM                      TYPE     RESOURCE  PERMISSIONS
        ################  group:sales > role:clerk  MESSAGE  paid      CREATE, READ
        """,
        masked(skep.ok("access explain user:ada message sent read")));
    assertEquals("Yes", rows(skep.ok("access explain user:ada message paid read")).getFirst());
  }

  @Test
  void shouldListAuditEntriesWithWhyAndHowOftenTheyFailed() {
    // Refusals are written with a delay, so no other test uses this user.
    createGroup("sales");
    skep.ok("access add-member tenant:<default> user:kim");
    skep.deploy(Models.ORDER);
    skep.start("order");
    skep.ok("instance cancel --all --yes");
    assertEquals(1, skep.runAs("kim", "access add-member group:sales user:eve").code());
    String failures = "access audit --actor kim --failed --last 1h";

    // The gateway refuses the call before it becomes a command, so the entry names the call.
    eventually(
        () ->
            assertEquals(
                """
        TIME                     WHO  ACTION         KEY  PROCESS  RESULT     DETAILS
        ####-##-## ##:##:## UTC  kim  UNKNOWN GROUP                FORBIDDEN  PUT /v2/groups/sales/users/eve
        """,
                masked(skep.ok(failures))));
    assertEquals(
        "####-##-## ##:##:## UTC demo CANCEL PROCESS_INSTANCE ################ order SUCCESS batch ################",
        rows(skep.ok("access audit order --actor demo")).get(1));
    skep.ok("access add-member group:sales user:eve");
    assertEquals(
        "####-##-## ##:##:## UTC demo ASSIGN GROUP sales SUCCESS USER eve",
        rows(skep.ok("access audit --actor demo")).get(1));
    assertFalse(skep.list("access audit --failed", "result").contains("SUCCESS"));
    assertContains("$gte", skep.proxy.sent("POST /v2/audit-logs/search").getFirst().body());

    // The broker counts repeated refusals over a period that is too long for a test.
    skep.proxy.on("POST /v2/audit-logs/search", skep.patched("{'items':[{'attempts':3}]}"));
    assertContains("FORBIDDEN (3 times)", skep.ok(failures));
  }

  @Test
  void shouldContinueWithOtherInstancesAndNameTheForbiddenOne() {
    skep.deploy(Models.ORDER);
    skep.deploy(process("other", task("pay")));
    String forbidden = skep.start("order");
    String allowed = skep.start("other");
    admitBob("process-definition other cancel-process-instance");

    Result result = skep.runAs("bob", "instance cancel " + forbidden + " " + allowed);

    assertEquals(1, result.code());
    assertEquals("Canceled " + allowed + "\n", result.out());
    assertTrue(
        result.err().matches(forbidden + ": Permission denied: .*CANCEL.*order.*\n"), result::err);
  }

  private String createUserTask() {
    skep.deploy(process("approval", element("userTask", "approve", "<zeebe:userTask/>")));
    skep.start("approval");
    return skep.single("task list", "userTaskKey");
  }

  @Test
  void shouldCompleteATaskForAUserWhoMayNeitherReadItNorCompleteJobs() {
    String task = createUserTask();
    admitBob("user-task * complete");

    assertEquals(new Result(0, "Completed\n", ""), skep.runAs("bob", "task complete " + task));
  }

  @Test
  void shouldNotAdviseToFollowAnOperationThatMayNotBeRead() {
    skep.deploy(Models.ORDER);
    skep.start("order");
    String key =
        skep.json("instance cancel --all --yes --detach").get("batchOperationKey").asText();
    admitBob();

    String error = skep.runAs("bob", "operation wait " + key).err();

    assertTrue(error.matches("(?s)Permission denied: .*READ.*BATCH.*"), error);
    assertFalse(error.contains("to follow it"), error);
  }

  @Test
  void shouldSendThePasswordFromTheEnvironment() {
    skep.ok("instance list");
    assertEquals("Basic ZGVtbzpkZW1v", skep.proxy.requests.getFirst().authorization());
  }
}
