package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.assertContains;
import static io.skep.bootstrap.cli.IncidentCases.job;
import static io.skep.bootstrap.cli.Models.process;
import static io.skep.bootstrap.cli.RepairModels.LOOP;
import static io.skep.bootstrap.cli.RepairModels.MAPPED;
import static io.skep.bootstrap.cli.RepairModels.inSubprocess;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// After a repair that reports success, the worker has the new value.
@Tag("slow")
@Tag("analysis")
class RepairedValuesTest {
  private static final String REPAIR = "incident set --all --and-retry ";
  private static final String CUSTOMER = "-v '{\"customer\":{\"zip\":0,\"name\":\"Ada\"}}'";

  @RegisterExtension final CliFixture skep = new CliFixture();

  private String failing(String element, String variables) {
    skep.deploy(process("p", element));
    String key = skep.start("p " + variables);
    skep.ok("job fail " + skep.jobOf(key));
    return key;
  }

  private JsonNode received() {
    return skep.activate("t", "'timeout':60000").get(0).get("variables");
  }

  /// Runs a command that must fail, and returns its output without the line breaks of tables.
  private String refused(String command) {
    var result = skep.run(command);
    assertEquals(1, result.code(), result::toString);
    return (result.out() + result.err()).replaceAll("\\s+", " ");
  }

  @Test
  void shouldSetAMemberAndShowWhatTheWorkerReceives() {
    // given
    String key = failing(MAPPED, CUSTOMER + " -s amount=50");

    // when
    String preview = skep.ok(REPAIR + "-s customer.zip=8001 --dry-run");
    skep.ok(REPAIR + "-s customer.zip=8001 --yes");

    // then
    assertContains("the worker for t receives:\n  zip = 8001 (changed)\n", preview);
    assertContains("  amount = 50\n", preview);
    assertEquals(8001, received().get("zip").asInt());
    assertEquals(
        List.of("amount=50", "customer={\"zip\":8001,\"name\":\"Ada\"}"),
        skep.variables(key).stream().filter(each -> each.matches("(am|cu).*")).toList());
  }

  @Test
  void shouldRefuseAPathThatNamesNoMemberAndKeepNamesWithDotsSettable() {
    // given
    String key = failing(job(""), CUSTOMER + " -s items=[1] -s a.b=1 -s customer.zip=5");
    List<String> before = skep.variables(key);

    // then
    assertContains("but it is neither", refused(REPAIR + "--yes -s custmer.zip=1"));
    assertContains("but it is neither", refused(REPAIR + "--yes -s items[1]=1"));
    assertContains("to be an object", refused(REPAIR + "--yes -s items.first=1"));
    assertContains("both exist", refused(REPAIR + "--yes -s customer.zip=1"));
    assertEquals(before, skep.variables(key));

    // when
    for (String each : List.of("a.b=2", "`customer.zip`=6", "`customer`.zip=7"))
      skep.ok("incident set --all --yes -s " + each);
    String warning = skep.run("incident set --all --yes -s c.d=3").err();
    skep.ok(REPAIR + "--yes -s `e.f`=4");

    // then
    assertContains("Warning: 'c.d' is no member", warning);
    assertEquals(
        CliFixture.parse(
            "{'a.b':2,'c.d':3,'e.f':4,'customer.zip':6,'customer':{'zip':7,'name':'Ada'},'items':[1]}"),
        received());
  }

  @Test
  void shouldSetMembersOfAnInstance() {
    // given
    String key = failing(inSubprocess(job("")), CUSTOMER + " -s address=old -s a.b=1");
    String task = skep.single("incident list", "elementInstanceKey");
    String set = "instance set " + task;

    // when
    skep.ok(set + " -s customer.zip=8001 --set-text customer.city=Bern -s a.b=2 -s `address.x`=3");
    String warning = skep.run("instance set " + key + " -s c.d=4").err();

    // then
    assertContains("Warning: 'c.d' is no member", warning);
    assertContains("must be an object", refused(set + " -s address.street=1"));
    assertContains("has no variable 'customer'", refused(set + " --local -s customer.zip=1"));
    assertEquals(2, skep.run(set + " -s customer.zip=1 --expect-absent customer.zip").code());
    List<String> variables = skep.variables(key);
    assertTrue(
        variables.containsAll(
            List.of(
                "a.b=2",
                "address.x=3",
                "c.d=4",
                "customer={\"zip\":8001,\"name\":\"Ada\",\"city\":\"Bern\"}")),
        variables::toString);
  }

  @Test
  void shouldNotRetryWithTheOutdatedInputOfASubprocess() {
    // given
    String key = failing(inSubprocess(job("")), "-s address=old");

    // then
    for (String mode : List.of("--dry-run", "--yes"))
      assertContains("set 'to' instead", refused(REPAIR + "-s address=new " + mode));
    assertTrue(skep.variables(key).contains("address=\"old\""));

    // when
    String warning = skep.run("incident set --all --yes -s address=new").err();
    skep.ok(REPAIR + "--yes --feel to=address");

    // then
    assertContains("the element 'sub' keeps 'to'", warning);
    assertEquals("new", received().get("to").asText());
  }

  @Test
  void shouldRetryOnlyAnIterationWhoseItemIsCurrent() {
    // given
    failing(LOOP, "-s items=[1]");

    // then
    assertContains("set 'item' instead", refused(REPAIR + "--yes -s items=[2]"));
    skep.ok(REPAIR + "--yes -s items=[1,2]");
    assertEquals(1, received().get("item").asInt());
  }

  @Test
  void shouldNotRetryAJobWhoseTypeIsOutdated() {
    // given
    failing(job("").replace("type='t'", "type='=carrier'"), "-s carrier=t");

    // then
    for (String mode : List.of("--dry-run", "--yes"))
      assertContains("it keeps the type", refused(REPAIR + "-s carrier=ups " + mode));
    String warning = skep.run("incident set --all --dry-run -s carrier=ups").err();
    assertContains("the job keeps the type", warning);
    skep.ok(REPAIR + "--yes -s weight=2");
    assertEquals("t", received().get("carrier").asText());
  }

  @Test
  void shouldPredictAFailedMappingAndKeepTheValue() {
    // given
    String key = failing(MAPPED, CUSTOMER + " -s amount=50");

    // when
    for (String mode : List.of("--dry-run", "--yes", "--yes"))
      assertContains(
          "to work with the new value", refused(REPAIR + "--feel amount=amount*100 " + mode));

    // then
    assertTrue(skep.variables(key).contains("amount=50"));
  }
}
