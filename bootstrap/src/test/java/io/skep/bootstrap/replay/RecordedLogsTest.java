package io.skep.bootstrap.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.skep.bootstrap.replay.recorder.RecordedLog;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/// The logs that released builds have written replay as they first ran.
class RecordedLogsTest {
  private static final Replay REPLAY = new Replay();

  @ParameterizedTest
  @FieldSource("io.skep.bootstrap.replay.Replay#RELEASES")
  void shouldComputeWhatTheReleaseComputed(String release) {
    // given
    List<RecordedLog> logs = Replay.logsOf(release);
    assertFalse(logs.isEmpty());

    // when
    List<String> differences =
        logs.stream().flatMap(log -> REPLAY.differenceIn(log).stream()).toList();

    // then
    assertEquals("", String.join("\n", differences));
  }
}
