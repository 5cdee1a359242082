package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.assertContains;
import static io.skep.bootstrap.cli.CliFixture.eventually;
import static io.skep.bootstrap.cli.IncidentCases.job;
import static io.skep.bootstrap.cli.Models.process;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Comparisons and previews reveal no value that the caller may not read.
@Tag("slow")
@Tag("analysis")
class RestrictedRepairTest {
  @RegisterExtension
  final CliFixture skep = new CliFixture(() -> Map.of("skep.personalData.variables", "iban"));

  @Test
  void shouldRevealNoUnreadableOrMaskedValue() {
    skep.deploy(
        process(
            "p",
            job("<zeebe:ioMapping><zeebe:input source='=iban' target='to'/></zeebe:ioMapping>")));
    String key = skep.start("p -s iban=OLD -s n=1");
    skep.ok("fail " + skep.jobOf(key));
    skep.ok("set " + key + " -s iban=HIDDEN");
    skep.ok("member tenant:<default> user:bob");
    skep.ok("grant user:bob process-definition p update_process_instance");
    String set = "set " + key + " -s x=1";
    eventually(() -> assertEquals(0, skep.runAs("bob", set).code()));

    for (String guess : new String[] {" --expect n=1", " --expect n=2", " --expect-absent n"})
      assertContains("READ_PROCESS_INSTANCE", skep.runAs("bob", set + guess).err());

    skep.ok("grant user:bob process-definition * read_process_instance,read_process_definition");
    eventually(() -> assertEquals(0, skep.runAs("bob", set + " --expect n=1").code()));
    String right = skep.runAs("bob", set + " --expect iban=HIDDEN").err();
    assertContains("REVEAL", right);
    assertEquals(right, skep.runAs("bob", set + " --expect iban=other").err());
    String shown = skep.runAs("bob", "instance " + key).out();
    assertContains("although iban has changed", shown);
    assertFalse(shown.contains("HIDDEN"), shown);
  }
}
