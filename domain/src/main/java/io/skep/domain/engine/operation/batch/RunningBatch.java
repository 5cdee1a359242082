package io.skep.domain.engine.operation.batch;

import io.skep.domain.encoding.RecordForm;
import io.skep.domain.engine.kernel.permission.Permissions;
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
    int audited) {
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

  RunningBatch counting(int done, int failed) {
    return with(done, failed, isSuspended);
  }

  RunningBatch suspended(boolean isSuspended) {
    return with(done, failed, isSuspended);
  }

  private RunningBatch with(int done, int failed, boolean isSuspended) {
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
        audited);
  }
}
