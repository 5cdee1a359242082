package io.skep.domain.engine.process.job.type;

import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.process.job.RetryPolicy;
import org.jspecify.annotations.Nullable;

/// The pause, limit and retry policy of one job type of one tenant. Its components follow the
/// compatibility rules of [io.skep.domain.encoding.RecordForm].
///
/// @param revision the key of the change that set the limit; 0 without a limit
/// @param epoch the first revision with the limit's current `key`; 0 without a limit
public record JobTypeSetting(
    String tenantId,
    String type,
    boolean isPaused,
    @Nullable JobLimit limit,
    long revision,
    long epoch,
    @Nullable RetryPolicy retryPolicy) {

  /// The setting of a type for which nothing is set.
  public static JobTypeSetting none(String tenantId, String type) {
    return new JobTypeSetting(tenantId, type, false, null, 0, 0, null);
  }

  /// Whether nothing is set, so that it is not kept.
  public boolean isNone() {
    return equals(none(tenantId, type));
  }

  /// See [io.skep.domain.engine.process.job.JobOrigin#plainQueue].
  public String queue() {
    return Tenants.qualify(type, tenantId);
  }

  JobTypeSetting pausing(boolean paused) {
    return with(paused, limit, revision, epoch);
  }

  /// @param next `null` for no limit
  /// @param changeKey of this change
  JobTypeSetting limiting(@Nullable JobLimit next, long changeKey) {
    if (next == null) return with(isPaused, null, 0, 0);
    if (next.equals(limit)) return this;
    boolean keepsKey = limit != null && limit.key().equals(next.key());
    return with(isPaused, next, changeKey, keepsKey ? epoch : changeKey);
  }

  JobTypeSetting retrying(@Nullable RetryPolicy policy) {
    return new JobTypeSetting(tenantId, type, isPaused, limit, revision, epoch, policy);
  }

  private JobTypeSetting with(
      boolean isPaused, @Nullable JobLimit limit, long revision, long epoch) {
    return new JobTypeSetting(tenantId, type, isPaused, limit, revision, epoch, retryPolicy);
  }
}
