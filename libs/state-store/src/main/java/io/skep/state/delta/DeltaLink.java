package io.skep.state.delta;

import java.io.IOException;
import java.nio.ByteBuffer;

/// Carries a leader's requests to [IncomingSnapshots#answer] on a follower.
///
/// An [java.io.InterruptedIOException] means that another attempt may succeed. After any other
/// [IOException] the follower needs all files.
@FunctionalInterface
public interface DeltaLink {
  /// Sends a request, after waiting for the bandwidth limit. The previous one has been answered.
  ///
  /// @param request not changed afterwards
  Response send(ByteBuffer request) throws IOException;

  /// A response that may not have arrived yet.
  @FunctionalInterface
  interface Response {
    /// Blocks until it has.
    byte[] await() throws IOException;
  }
}
