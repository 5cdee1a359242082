package io.skep.bootstrap.cli;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.adapter.config.value.Durations;
import io.skep.cli.argument.TimeSpans;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The configuration, the command line and scenarios read the same durations.
@Tag("slow")
@Tag("cli")
class DurationGrammarTest {
  @RegisterExtension final CliFixture skep = new CliFixture();

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({"2w, PT336H", "2h 30m, PT2H30M", "1.5h, PT1H30M", "10 minutes, PT10M", "P1D, PT24H"})
  void shouldReadADurationEverywhere(String text, Duration expected) throws IOException {
    // given
    String timer = Models.timer("timeDuration", expected.toString());
    Files.writeString(
        folder.resolve("p.bpmn"), Models.process("p", Models.catchEvent("pause", timer)));
    Path scenario =
        Files.writeString(
            folder.resolve("p.test.yaml"),
            "process: p\nsteps:\n  - wait: %s\nexpect: {state: completed}\n".formatted(text));

    // when, then
    assertAll(
        () -> assertEquals(expected, Durations.parse(text)),
        () -> assertEquals(expected, TimeSpans.read(text)),
        () -> skep.ok("instance list --started-after '" + text + "'"),
        () -> skep.ok("test '" + scenario + "'"));
  }
}
