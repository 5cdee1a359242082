package io.skep.adapter.rest.search;

import io.skep.adapter.rest.RestSettings;
import io.skep.adapter.rest.http.Request;
import io.skep.domain.view.Entity;
import io.skep.http.Problem;
import jakarta.inject.Inject;

/// Reads the filter of a batch operation or a restart.
public final class ChangeFilterReader {
  private final boolean ignoresNulls;

  @Inject
  ChangeFilterReader(RestSettings settings) {
    this(settings.batchIgnoresNulls());
  }

  /// @param ignoresNulls whether nulls and empty lists are ignored beside any condition
  public ChangeFilterReader(boolean ignoresNulls) {
    this.ignoresNulls = ignoresNulls;
  }

  /// Reads a request's body.
  ///
  /// @param others its properties beside `filter`, `all`, `expectedCount` and `operationReference`
  /// @throws Problem if it has neither a valid filter nor `all`, or has an unknown property
  public ChangeFilter read(Entity entity, Request request, String... others) {
    return ChangeFilter.of(entity, ReadCall.body(request), ignoresNulls, others);
  }
}
