package io.skep.domain.engine.operation.batch;

import java.util.List;

/// The job that a worker would receive after a repair. Its components follow the compatibility rule
/// of [io.skep.domain.encoding.RecordForm].
///
/// @param variables at most [#MAX_VARIABLES], those that the repair changes first
/// @param omitted how many more variables the job has
public record NextJob(String type, String elementId, List<Variable> variables, int omitted) {
  /// The most variables that are listed.
  public static final int MAX_VARIABLES = 20;

  /// One variable of the job.
  ///
  /// @param value JSON text or the mask. A long text is cut, and ends with `…`
  /// @param isChanged whether the incident's element saw another value, or none; `false` if it is
  ///   masked
  public record Variable(String name, String value, boolean isChanged) {}
}
