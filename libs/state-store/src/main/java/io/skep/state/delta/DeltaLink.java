package io.skep.state.delta;

import java.io.IOException;
import java.nio.ByteBuffer;

/// Carries a leader's requests to [IncomingSnapshots#answer] on a follower.
///
/// An [java.io.InterruptedIOException] means that another attempt may succeed. After any other
/// [IOException] the follower needs all files.
@FunctionalInterface
public interface DeltaLink {
  /// Sends a request, after waiting for the bandwidth limit. The previous request must have been
  /// answered.
  ///
  /// @param request the caller does not modify it afterwards
  Response send(ByteBuffer request) throws IOException;

  /// A response that may not have arrived yet.
  @FunctionalInterface
  interface Response {
    /// Blocks until the response has arrived.
    byte[] await() throws IOException;
  }
}
