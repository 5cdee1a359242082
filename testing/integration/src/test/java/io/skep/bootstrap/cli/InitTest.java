package io.skep.bootstrap.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("cli")
class InitTest {
  @RegisterExtension final CliFixture skep = new CliFixture();
  @TempDir Path folder;

  @Test
  void shouldCreateAProjectThatDeploysAndHasAJobForItsWorker() {
    // given
    skep.ok("init --worker node " + folder);

    // when
    skep.ok("deploy " + folder);
    String instance = skep.start("expense -s employee=Ada -s amount=40");

    // then
    assertEquals("pay-out", skep.single("job list --instance " + instance, "type"));
  }
}
