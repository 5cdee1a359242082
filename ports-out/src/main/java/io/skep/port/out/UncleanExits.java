package io.skep.port.out;

import java.time.Duration;

/// How often a broker's process has ended without an orderly stop: by a crash, a lack of memory, a
/// kill or a power cut. An exit is dated by the start that follows it.
///
/// @param inARow since the last orderly stop, whatever the clock says; 0 if the previous run
///   stopped cleanly or there was none
/// @param recent within the last [#WINDOW], 0 or more
public record UncleanExits(int inARow, int recent) {
  /// Kubernetes waits up to five minutes between restarts, so a crash loop has several exits in it.
  public static final Duration WINDOW = Duration.ofMinutes(30);

  public static final UncleanExits NONE = new UncleanExits(0, 0);

  /// The recent exits in words, for operators.
  public String summary() {
    return "%d unclean %s in the last %d minutes"
        .formatted(recent, recent == 1 ? "exit" : "exits", WINDOW.toMinutes());
  }
}
