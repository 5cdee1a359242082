package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.assertContains;
import static io.skep.bootstrap.cli.CliFixture.eventually;
import static io.skep.bootstrap.cli.IncidentCases.job;
import static io.skep.bootstrap.cli.Models.process;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Comparisons and previews reveal no value that the caller may not read.
@Tag("slow")
@Tag("analysis")
class RestrictedRepairTest {
  @RegisterExtension
  final CliFixture skep =
      new CliFixture(
          () ->
              Map.of(
                  "skep.personalData.variables", "iban", "skep.personalData.overwrite", "IGNORE"));

  @Test
  void shouldRevealNoUnreadableOrMaskedValue() {
    skep.deploy(
        process(
            "p",
            job("<zeebe:ioMapping><zeebe:input source='=iban' target='to'/></zeebe:ioMapping>")));
    String key = skep.start("p -s iban=OLD -s n=1");
    skep.ok("job fail " + skep.jobOf(key));
    skep.ok("instance set " + key + " -s iban=HIDDEN");
    skep.ok("access add-member tenant:<default> user:bob");
    skep.ok("access grant user:bob process-definition p update_process_instance");
    String set = "instance set " + key + " -s x=1";
    eventually(() -> assertEquals(0, skep.runAs("bob", set).code()));

    for (String guess : new String[] {" --expect n=1", " --expect n=2", " --expect-absent n"})
      assertContains("READ_PROCESS_INSTANCE", skep.runAs("bob", set + guess).err());

    skep.ok(
        "access grant user:bob process-definition * read_process_instance,read_process_definition");
    eventually(() -> assertEquals(0, skep.runAs("bob", set + " --expect n=1").code()));
    String right = skep.runAs("bob", set + " --expect iban=HIDDEN").err();
    assertContains("REVEAL", right);
    assertEquals(right, skep.runAs("bob", set + " --expect iban=other").err());
    String shown = skep.runAs("bob", "instance show " + key).out();
    assertContains("although iban has changed", shown);
    assertFalse(shown.contains("HIDDEN"), shown);

    assertNoMaskIsBypassedByABatch(key);
  }

  private void assertNoMaskIsBypassedByABatch(String key) {
    skep.ok("access grant user:bob batch * create,read");
    String set = "incident set --all --dry-run ";
    eventually(() -> assertEquals(0, skep.runAs("bob", set + "-s n=2").code()));
    assertContains("EVALUATE", skep.runAs("bob", set + "--feel n=n+1").err());
    skep.ok("access grant user:bob expression * evaluate");
    eventually(() -> assertEquals(0, skep.runAs("bob", set + "--feel n=n+1").code()));

    for (String mode : new String[] {"--dry-run", "--yes"}) {
      for (String update :
          new String[] {
            "-s iban=NEW",
            "--feel iban=1",
            "-s iban.bank=NEW",
            "--feel n=iban",
            "--feel n=to",
            "--feel 'n=assert(1, false, iban)'",
            "--feel 'n=for i in [1] return {a: iban}'"
          }) {
        var result = skep.runAs("bob", "incident set --all " + update + " " + mode);
        assertEquals(1, result.code(), result::toString);
        assertContains("REVEAL", result.out() + result.err());
        assertFalse(result.toString().contains("HIDDEN"), result::toString);
      }
    }
    String received = skep.runAs("bob", set + "--and-retry -s n=2").out();
    assertContains("to = \"[masked]\"\n", received);
    assertFalse(received.contains("HIDDEN"), received);
    assertContains(
        "contains the mask", skep.fails("incident set --all --yes --set-text iban=[masked]"));
    var ofCopy = skep.runAs("bob", "incident set --all --yes --set-text to=[masked]");
    assertContains("contains the mask", ofCopy.out() + ofCopy.err());
    assertContains("HIDDEN", skep.ok("incident set --all --dry-run --feel n=iban"));
    assertTrue(skep.variables(key).containsAll(List.of("iban=\"HIDDEN\"", "n=1")));

    assertEquals(0, skep.runAs("bob", "incident set --all --yes --feel n=n+1").code());
    String audited =
        "{'filter':{'actorId':'bob','entityType':'VARIABLE','batchOperationType':'UPDATE_VARIABLE'}}";
    assertEquals(1, skep.post("/v2/audit-logs/search", audited).get("items").size());
  }
}
