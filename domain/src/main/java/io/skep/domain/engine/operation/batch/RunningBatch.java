package io.skep.domain.engine.operation.batch;

import io.skep.domain.encoding.RecordForm;
import io.skep.domain.engine.kernel.permission.Permissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The state of an unfinished batch on this partition. Its components follow the compatibility rule
/// of [RecordForm].
///
/// @param done how many items have succeeded
/// @param failed how many items have failed
/// @param tenantIds the tenants whose items it may change; empty for all tenants
/// @param username of its creator, empty if unknown
/// @param startedAtMs epoch milliseconds, 0 if unknown
/// @param permissions against which each item is checked; `null` if the creator may change all
///   items
/// @param audited from the command that created it, see [io.skep.domain.engine.Sender#audited]
/// @param updatedScopes where a variable update has set its variable in the process instance of the
///   next item, ordered by key. The items of one instance are consecutive
public record RunningBatch(
    long key,
    BatchWork work,
    List<BatchItem> items,
    int done,
    int failed,
    boolean isSuspended,
    List<String> tenantIds,
    String username,
    long startedAtMs,
    @Nullable Permissions permissions,
    boolean isClient,
    int audited,
    List<UpdatedScope> updatedScopes) {
  static final RecordForm<RunningBatch> FORM = RecordForm.of(RunningBatch.class);

  /// Returns the unprocessed items.
  public List<BatchItem> left() {
    return items.subList(done + failed, items.size());
  }

  /// The next item to process.
  ///
  /// @return `null` if all are dealt with
  public @Nullable BatchItem next() {
    return done + failed < items.size() ? items.get(done + failed) : null;
  }

  /// The scope with this key if the batch has set its variable there, else `null`.
  @Nullable UpdatedScope updatedScope(long scopeKey) {
    int at = indexOfScope(scopeKey);
    return at < 0 ? null : updatedScopes.get(at);
  }

  private int indexOfScope(long scopeKey) {
    return Collections.binarySearch(
        updatedScopes,
        new UpdatedScope(scopeKey, false),
        Comparator.comparingLong(UpdatedScope::key));
  }

  RunningBatch updating(UpdatedScope scope) {
    var scopes = new ArrayList<>(updatedScopes);
    scopes.add(-indexOfScope(scope.key()) - 1, scope);
    return with(done, failed, isSuspended, Collections.unmodifiableList(scopes));
  }

  RunningBatch counting(int done, int failed) {
    int next = done + failed;
    boolean isSameInstance =
        next < items.size()
            && items.get(next).processInstanceKey() == items.get(next - 1).processInstanceKey();
    return with(done, failed, isSuspended, isSameInstance ? updatedScopes : List.of());
  }

  RunningBatch suspended(boolean isSuspended) {
    return with(done, failed, isSuspended, updatedScopes);
  }

  private RunningBatch with(
      int done, int failed, boolean isSuspended, List<UpdatedScope> updatedScopes) {
    return new RunningBatch(
        key,
        work,
        items,
        done,
        failed,
        isSuspended,
        tenantIds,
        username,
        startedAtMs,
        permissions,
        isClient,
        audited,
        updatedScopes);
  }
}
