package io.skep.port.in;

import io.skep.domain.access.caller.Caller;
import io.skep.domain.engine.admin.erasure.SearchedValues;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Operator;
import io.skep.port.in.query.ExpectedCount;
import io.skep.port.in.query.Preview;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;

/// Removes personal data from the history, the state and all files.
public interface Erasures {
  /// Erases the target, and then searches for what remains. The files are replaced even if nothing
  /// matches. It fails like [io.skep.port.in.query.Queries] or [Batches], and can then be repeated.
  /// It fails with a [io.skep.port.in.query.ReadForbiddenException], and changes nothing, if the
  /// caller may not delete a matching item, or may not read everything that the target covers. A
  /// failure after it has begun to remove data is an [IncompleteException].
  ///
  /// @param expected is compared with [Extent#instances] before anything is removed
  CompletionStage<Result> erase(
      TenantScope scope, Caller caller, Target target, ExpectedCount expected);

  /// Reports what [#erase] would remove now. Changes nothing.
  CompletionStage<DryRun> tryOut(TenantScope scope, Target target);

  /// Reports the progress of the last erasure, which covers all earlier ones. Never fails.
  CompletionStage<Status> status();

  /// Selects the data to erase. Masked variables and previous values are compared too.
  sealed interface Target {
    /// The ended instances that match a filter, with their documents and the instances they called.
    record Filter(Condition filter) implements Target {}

    /// Like [Filter] for the ended instances that contain one of the values anywhere. Also selects
    /// the decision instances, messages and documents that contain one.
    record Values(SearchedValues values) implements Target {}

    /// Formats the tenants to which a filter is limited for an audit entry, with a leading comma;
    /// empty if the filter names none.
    default String tenants() {
      List<String> ids = this instanceof Filter(Condition filter) ? tenantsOf(filter) : List.of();
      return ids.isEmpty() ? "" : ", tenant: " + String.join(" or ", new TreeSet<>(ids));
    }

    private static List<String> tenantsOf(Condition filter) {
      return switch (filter) {
        case Condition.All(var all) ->
            all.stream()
                .map(Target::tenantsOf)
                .filter(ids -> !ids.isEmpty())
                .findFirst()
                .orElse(List.of());
        case Condition.Any(var any) -> {
          List<List<String>> each = any.stream().map(Target::tenantsOf).toList();
          yield each.contains(List.<String>of())
              ? List.of()
              : each.stream().flatMap(List::stream).toList();
        }
        case Condition.Compare(var field, var operator, var values)
            when field.equals(ProcessInstanceFields.TENANT_ID)
                && (operator == Operator.EQUAL || operator == Operator.IN) ->
            values.stream().map(String::valueOf).toList();
        default -> List.of();
      };
    }
  }

  /// What an erasure removes, and what it leaves.
  ///
  /// @param running how many matching instances have not ended, and stay
  /// @param parents how many instances called an erased one, and stay
  /// @param sharedDocuments how many documents stay because something else refers to them
  /// @param documents how many are removed
  /// @param decisions how many decision instances that were evaluated through the API are removed
  record Extent(
      int instances,
      long running,
      int parents,
      int sharedDocuments,
      int documents,
      int decisions,
      int messages) {

    /// The numbers of selected items, for an audit entry.
    public String selected() {
      return "instances selected: %d, documents selected: %d%s"
          .formatted(instances, documents, others());
    }

    /// Formats the counts of decision instances and messages with a leading comma; empty if both
    /// are 0.
    public String others() {
      return decisions + messages == 0
          ? ""
          : ", decision instances: %d, messages: %d".formatted(decisions, messages);
    }
  }

  /// What an erasure would remove.
  ///
  /// @param matches the first [Preview#MAX_MATCHES] of its process instances, decision instances
  ///   and messages
  record DryRun(Extent extent, List<Preview.Match> matches) {}

  /// An erasure whose commands are in the partitions' logs.
  ///
  /// @param batchKey of the operation that deletes the instances from the history
  /// @param documents how many were deleted
  /// @param atMs epoch milliseconds
  record Result(Extent extent, long batchKey, long documents, long atMs, ErasureReceipt receipt) {}

  /// An erasure has failed after it began, so it may have removed a part of the data. The cause
  /// says why.
  final class IncompleteException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Extent extent;

    public IncompleteException(Extent extent, RuntimeException cause) {
      super(cause.getMessage(), cause, false, false);
      this.extent = extent;
    }

    /// What the erasure had selected.
    public Extent extent() {
      return extent;
    }
  }

  /// Where erased values may still be stored.
  ///
  /// @param erasedAtMs the time of the last erasure, epoch milliseconds; 0 if none is known
  /// @param left the brokers' files that may still contain erased values; empty if there are none
  /// @param backupIds the backups that may contain erased values
  /// @param shippedLogIds those of these backups that hold a shipped log, which is deleted with
  ///   them
  /// @param backupsGoneByMs when the schedule will have deleted these backups, epoch milliseconds;
  ///   0 if it will not
  /// @param backupsProblem why backups cannot be listed, empty if they can or there is no store
  record Status(
      long erasedAtMs,
      List<Left> left,
      List<Long> backupIds,
      List<Long> shippedLogIds,
      long backupsGoneByMs,
      String backupsProblem) {}

  /// Files of one replica that may still contain erased values.
  ///
  /// @param what a description for operators
  record Left(int nodeId, int partitionId, String what) {}
}
