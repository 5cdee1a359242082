package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.assertContains;
import static io.skep.bootstrap.cli.IncidentCases.job;
import static io.skep.bootstrap.cli.Models.element;
import static io.skep.bootstrap.cli.Models.flow;
import static io.skep.bootstrap.cli.Models.process;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Corrections of variables: retries with current inputs, and changes that expect a value.
@Tag("slow")
@Tag("analysis")
class RepairCommandsTest {
  @RegisterExtension final CliFixture skep = new CliFixture();

  private static String mapping(String source, String target) {
    return "<zeebe:ioMapping><zeebe:input source='=%s' target='%s'/></zeebe:ioMapping>"
        .formatted(source, target);
  }

  private String startAndFail() {
    String key = skep.start("p -s iban=WRONG");
    skep.ok("job fail " + skep.jobOf(key));
    return key;
  }

  private JsonNode received() {
    return skep.activate("t", "'timeout':60000").get(0).get("variables");
  }

  @Test
  void shouldWarnOfAChangedSourceAndRetryWithCurrentInputs() {
    skep.deploy(process("p", job(mapping("iban", "to.account"))));
    String key = startAndFail();
    String warning = "t keeps to = {\"account\":\"WRONG\"} from its input mapping, although iban";

    assertEquals("", skep.run("instance set " + key + " -s other=1").err());
    assertContains(warning, skep.run("instance set " + key + " -s iban=RIGHT").err());
    assertContains(
        "The mapping now gives {\"account\":\"RIGHT\"}", skep.ok("instance show " + key));
    assertContains(warning, skep.run("incident retry --all").err());
    assertContains(warning, skep.run("incident retry " + key).err());
    JsonNode job = skep.activate("t", "'timeout':60000").get(0);
    assertEquals("WRONG", job.at("/variables/to/account").asText());
    skep.post("/v2/jobs/" + job.get("jobKey").asText() + "/failure", "{'retries':0}");

    assertEquals("", skep.run("incident retry " + key + " --current-inputs").err());

    assertEquals("RIGHT", received().at("/to/account").asText());
    assertContains("=iban\n    Result: \"RIGHT\"", skep.ok("instance show " + key + " --explain"));
  }

  @Test
  void shouldNotWarnAfterTheMappedVariableWasCorrected() {
    skep.deploy(process("p", job(mapping("iban", "account"))));
    String key = startAndFail();

    skep.ok(
        "instance set " + skep.single("incident list", "elementInstanceKey") + " -s account=RIGHT");

    String shown = skep.ok("instance show " + key);
    assertContains("The next attempt receives:\n    account = \"RIGHT\"", shown);
    assertFalse(shown.contains("Result: \"WRONG\""), shown);
    assertContains("Earlier result: \"WRONG\"", skep.ok("instance show " + key + " --explain"));
    assertEquals("", skep.run("incident retry " + key).err());
  }

  @Test
  void shouldRetryABatchWithCurrentInputsAndReportAMappingThatFails() {
    skep.deploy(process("p", job(mapping("assert(iban, iban != null)", "iban"))));
    skep.ok("instance set " + startAndFail() + " -s iban=RIGHT");
    String broken = startAndFail();
    skep.ok("instance set " + broken + " -s iban=null");

    String error = skep.run("incident retry --all --current-inputs -y").toString();

    assertContains("Expected to evaluate the input mappings of element 't' again", error);
    assertEquals("RIGHT", received().get("iban").asText());
    assertEquals(broken, skep.single("incident list", "processInstanceKey"));
    assertContains("The mapping now fails", skep.ok("instance show " + broken));
  }

  @Test
  void shouldSayThatTheRetriesWereSetIfTheRetryIsRejected() {
    skep.deploy(process("p", job(mapping("assert(iban, iban != null)", "iban"))));
    String key = startAndFail();
    String job = skep.single("incident list", "jobKey");
    skep.ok("instance set " + key + " -s iban=null");

    var result = skep.run("incident retry " + key + " --current-inputs --retries 5");

    assertEquals(1, result.code());
    assertContains("Expected to evaluate the input mappings of element 't' again", result.err());
    assertContains("The retries of job " + job + " were set to 5", result.err());
    assertFalse(skep.run("incident retry " + key + " --current-inputs").err().contains("were set"));
  }

  @Test
  void shouldWarnOfTheMappingOfAnEnclosingScope() {
    String content = "<startEvent id='in'/>" + job("") + flow("in", "t");
    skep.deploy(
        process(
            "p",
            element("subProcess", "sub", mapping("iban", "account"))
                .replace("</subProcess>", content + "</subProcess>")));
    String key = startAndFail();
    skep.ok("instance set " + key + " -s iban=RIGHT");

    String warning = skep.run("incident retry " + key + " --current-inputs").err();

    assertContains("sub keeps account = \"WRONG\"", warning);
  }

  @Test
  void shouldSetVariablesOnlyIfTheyAreAsExpected() {
    skep.deploy(Models.ORDER);
    String key = skep.start("order -s a=1");

    assertContains("has another one", skep.fails("instance set " + key + " -s a=2 --expect a=0"));
    assertContains("not to exist", skep.fails("instance set " + key + " -s a=2 --expect-absent a"));
    skep.ok("instance set " + key + " -s a=3 --expect a=1 --expect-absent b");

    assertEquals(List.of("a=3"), skep.variables(key));
  }

  @Test
  void shouldKeepAnEditThatConflictsWithAConcurrentChange() throws IOException {
    skep.deploy(Models.ORDER);
    String key = skep.start("order -s 'o={\"street\":\"Mian\",\"paid\":false}'");
    skep.shell.variables.put("VISUAL", "sed -i s/Mian/Main/");
    skep.proxy.once(
        "POST /v2/variables/search*",
        skep.followedBy(
            () -> skep.ok("instance set " + key + " -s 'o={\"street\":\"Mian\",\"paid\":true}'")));

    String error = skep.fails("instance set " + key + " --edit o");

    Path kept = Path.of(error.substring(error.lastIndexOf(" is in ") + 7).strip());
    assertContains("\"Main\"", Files.readString(kept));
    Files.delete(kept);
    skep.ok("instance set " + key + " --edit o");
    assertEquals(List.of("o={\"street\":\"Main\",\"paid\":true}"), skep.variables(key));
  }
}
