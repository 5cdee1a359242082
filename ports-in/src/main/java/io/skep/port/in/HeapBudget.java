package io.skep.port.in;

import org.jspecify.annotations.Nullable;

/// The heap that large requests may use together. Thread-safe.
public interface HeapBudget {
  /// Admits every request.
  HeapBudget UNBOUNDED =
      new HeapBudget() {
        @Override
        public @Nullable String take(long bytes) {
          return null;
        }

        @Override
        public void giveBack(long bytes) {}
      };

  /// Reserves heap until [#giveBack] releases it.
  ///
  /// @return `null` if the heap is reserved; otherwise the reason, for the client
  @Nullable String take(long bytes);

  /// Releases what [#take] has reserved.
  void giveBack(long bytes);
}
