package io.skep.http;

/// A response that is sent in chunks. May be used from any thread.
public interface ResponseStream {

  /// Sends a piece.
  ///
  /// @return whether the client takes more. If not, it has gone, or does not read as fast as it is
  ///   written to: then leave out what can be left out.
  boolean write(byte[] piece);

  /// Whether the client reads as fast as it is written to.
  boolean isReady();

  void end();
}
