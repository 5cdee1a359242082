package io.skep.mover.source;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.ClientException;

/// Evaluates FEEL on the cluster that is moved into, to work out what a source does not tell.
public interface Evaluator {
  /// The value of an expression.
  ///
  /// @param expression as a model has it, beginning with `=`
  /// @param tenantId as the source names it
  /// @throws ClientException if it cannot be evaluated
  JsonNode evaluate(String expression, ObjectNode variables, String tenantId);
}
