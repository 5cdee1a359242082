package io.skep.adapter.backup;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;

/// Waits for requests to the store that run in parallel.
final class Transfers {
  private Transfers() {}

  /// Returns the result of a request, or throws what the request has thrown.
  static <T> T await(Future<T> request) throws IOException {
    try {
      return request.get();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for the backup store");
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IOException failure) throw failure;
      if (e.getCause() instanceof RuntimeException failure) throw failure;
      throw new IOException(e);
    }
  }
}
