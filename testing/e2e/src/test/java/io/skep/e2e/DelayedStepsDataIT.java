package io.skep.e2e;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.skep.harness.SkepProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Every later version continues the steps that release 0.6 has delayed, see [DataOfRelease06].
@Tag("slow")
@Tag("storage")
class DelayedStepsDataIT {
  // Without ClusterSpec: it starts on a backup, or on the data of an earlier run or release.

  /// The directory `data` that the last test leaves with `-Dkeep=DIRECTORY` and
  /// `-Dskep.writer=BUILD`, for a build of release 0.6.
  private static final String ARCHIVE = "/delayed-steps-of-logic-18.zip";

  /// The same, written with the queued causes of logic 19.
  private static final String CAUSES_ARCHIVE = "/queued-causes-of-logic-19.zip";

  @TempDir Path directory;

  @Test
  void shouldContinueTheDelayedStepsOfLogic18() throws IOException {
    PackedData.resource(ARCHIVE, directory.resolve("data"));
    expect(directory);
  }

  @Test
  void shouldContinueTheQueuedCausesOfLogic19() throws IOException {
    PackedData.resource(CAUSES_ARCHIVE, directory.resolve("data"));
    expect(directory);
  }

  /// Each entry has the digest of its outcome, and a partition stops if a replay gives another.
  @Test
  void shouldReplayWithItsDigestsTheWholeLogOfLogic18() throws IOException {
    // given
    PackedData.resource(ARCHIVE, directory.resolve("data"));
    List<Path> checkpoint;
    try (var files = Files.walk(directory)) {
      checkpoint = files.filter(file -> file.getParent().endsWith("sm")).toList();
    }
    assertFalse(checkpoint.isEmpty());

    // when
    for (Path file : checkpoint) Files.delete(file);

    // then
    expect(directory);
  }

  @Test
  void shouldKeepDelayedStepsWhenTheBrokerIsKilled() throws IOException {
    // given
    String kept = System.getProperty("keep");
    Path home = kept == null ? directory : Files.createDirectories(Path.of(kept));
    Path writer = Path.of(System.getProperty("skep.writer", SkepProcess.home().toString()));
    try (var skep =
        SkepProcess.broker(home)
            .of(writer)
            .with("ZEEBE_BROKER_DATA_SNAPSHOTPERIOD", "1m")
            .start()) {
      var api = new RestApi(skep.ports.rest());
      var data = DataOfRelease06.create(api);
      if (kept != null) PackedData.awaitSnapshot(home);
      data.change(api);

      // when
      skep.kill();
    }

    // then
    if (kept == null) expect(home);
  }

  private static void expect(Path home) {
    try (var skep = SkepProcess.broker(home).start()) {
      var api = new RestApi(skep.ports.rest());
      DataOfRelease06.expectWaiting(api);
      DataOfRelease06.expectEndAfterResuming(api);
    }
  }
}
