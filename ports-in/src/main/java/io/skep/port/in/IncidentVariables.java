package io.skep.port.in;

import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.NextJob;
import io.skep.domain.engine.operation.batch.VariableUpdate;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Prepares and previews a batch operation that sets a variable for incidents. [Batches#create]
/// starts it.
public interface IncidentVariables {
  /// The most incidents that a dry run tries.
  int MAX_TRIED = 1_000;

  /// The most changes, reasons for failures, and instances for each reason that a dry run lists.
  int MAX_LISTED = 10;

  /// Returns the update with the restrictions of its caller.
  ///
  /// @param name of a variable, or the path to a member of one
  /// @param value canonical JSON text; empty if there is an expression
  /// @param expression FEEL with its leading `=`; empty if there is a value
  /// @throws io.skep.domain.search.QueryRejectedException `FORBIDDEN` if the caller may not
  ///   overwrite the variable or evaluate expressions; `INVALID_ARGUMENT` if the value is the mask
  /// @throws io.skep.domain.limit.LimitExceededException if the value or expression is too long
  VariableUpdate prepare(
      TenantScope scope, String name, String value, String expression, boolean retries);

  /// Tries an update on the first [#MAX_TRIED] incidents, each on its own and with its retry, and
  /// changes nothing. Fails with a [ReadingException] if a partition does not respond, and with
  /// `INVALID_ARGUMENT` if the expression is not valid.
  CompletionStage<Trial> tryOut(
      TenantScope scope, VariableUpdate update, List<BatchItem> incidents);

  /// The result of a dry run. The numbers count incidents.
  ///
  /// @param shared those whose variable would already be set for another incident
  /// @param changes a sample, those with warnings first
  /// @param failures the most frequent first
  record Trial(int tried, int failed, int shared, List<Change> changes, List<Failure> failures) {}

  /// One variable that would be set. Long values are cut, and end with `…`.
  ///
  /// @param scopeKey of the element instance or process instance that gets the variable
  /// @param oldValue JSON text; `null` if the variable is new
  /// @param newValue JSON text
  /// @param job what a worker would receive after the retry; `null` if that leads to no job
  record Change(
      BatchItem incident,
      long scopeKey,
      String scopeElementId,
      @Nullable String oldValue,
      String newValue,
      List<String> warnings,
      @Nullable NextJob job) {}

  /// The incidents that would fail for one reason.
  ///
  /// @param details what the evaluation has reported for the first of them
  record Failure(String message, List<String> details, int count, List<Long> processInstanceKeys) {}
}
