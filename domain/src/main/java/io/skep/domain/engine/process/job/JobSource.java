package io.skep.domain.engine.process.job;

import org.jspecify.annotations.Nullable;

/// The jobs of one type and tenant that a request gets, one after the other.
public interface JobSource {
  /// The next one, `null` if there is none for now.
  @Nullable Job peek();

  /// The job of the last [#peek] was handed out, or has got an incident.
  void pass(Job job);

  /// The request gets no more.
  default void close() {}
}
