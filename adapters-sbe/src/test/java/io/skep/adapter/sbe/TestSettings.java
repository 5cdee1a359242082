package io.skep.adapter.sbe;

import io.skep.crypto.member.MemberSecrets;
import java.time.Duration;

/// Settings with an ephemeral port, and short times where a test waits for them to pass.
final class TestSettings {
  static final int MAX_FRAME_BYTES = 1 << 20;

  private static final Duration HEARTBEAT = Duration.ofSeconds(5);
  private static final Duration SHORT = Duration.ofSeconds(1);

  /// For timeouts that must not expire, even on a busy machine.
  private static final Duration LONG = Duration.ofMinutes(2);

  private TestSettings() {}

  static CommandApiSettings broker(int nodeId) {
    return settings("test", nodeId, 0, HEARTBEAT, LONG, LONG, LONG);
  }

  static CommandApiSettings gateway() {
    return broker(CommandApiSettings.NO_BROKER);
  }

  static CommandApiSettings brokerAt(int port) {
    return settings("test", 1, port, HEARTBEAT, LONG, LONG, LONG);
  }

  static CommandApiSettings ofCluster(String clusterName) {
    return settings(clusterName, -1, 0, HEARTBEAT, LONG, LONG, LONG);
  }

  /// Loses patience soon.
  static CommandApiSettings impatient(int heartbeatMs, int idleMs) {
    return settings(
        "test", -1, 0, Duration.ofMillis(heartbeatMs), Duration.ofMillis(idleMs), LONG, SHORT);
  }

  /// Waits one second for a handshake.
  static CommandApiSettings shortHandshake() {
    return settings("test", -1, 0, HEARTBEAT, LONG, SHORT, LONG);
  }

  /// Waits one second for the remaining replies when it stops.
  static CommandApiSettings shortDrain() {
    return settings("test", 1, 0, HEARTBEAT, LONG, LONG, SHORT);
  }

  private static CommandApiSettings settings(
      String cluster,
      int nodeId,
      int port,
      Duration heartbeat,
      Duration idle,
      Duration connect,
      Duration drain) {
    return new CommandApiSettings(
        cluster,
        "member" + nodeId,
        nodeId,
        "127.0.0.1",
        port,
        MAX_FRAME_BYTES,
        heartbeat,
        idle,
        connect,
        drain,
        null,
        MemberSecrets.NONE);
  }
}
