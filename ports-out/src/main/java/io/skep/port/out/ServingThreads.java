package io.skep.port.out;

import java.util.List;
import java.util.concurrent.Executor;

/// The threads of this process that serve connections, so that a health check can probe them.
public interface ServingThreads {

  /// Returns all threads, in a fixed order. A thread that has stopped may reject tasks.
  List<? extends Executor> all();
}
