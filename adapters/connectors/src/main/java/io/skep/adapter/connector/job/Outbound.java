package io.skep.adapter.connector.job;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.connector.core.ConnectorException;
import java.util.List;

/// A connector that does the jobs of one type.
public interface Outbound {
  String type();

  /// The names of the variables that it reads.
  List<String> inputs();

  /// The dotted targets of the texts that a model may leave out, but whose expression must not give
  /// null.
  default List<String> optionalTexts() {
    return List.of();
  }

  /// Whether its input ends up in the log, so that a job with a secret has to be refused.
  default boolean storesInput() {
    return false;
  }

  /// Does one job, on a thread that may wait and is interrupted when the gateway stops.
  ///
  /// @return the result
  /// @throws ConnectorException if it failed
  JsonNode run(Work work);
}
