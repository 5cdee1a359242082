package io.skep.gateway.directory;

import io.skep.domain.access.Permit;
import io.skep.domain.access.Reach;
import io.skep.domain.access.ResourceType;
import io.skep.port.in.Access;
import io.skep.port.in.access.Operation;
import io.skep.port.in.access.Refusal;
import io.skep.port.in.directory.Asker;
import io.skep.port.in.directory.DirectoryException;
import io.skep.port.in.directory.DirectoryException.Reason;
import io.skep.port.in.directory.DirectorySettings;
import jakarta.inject.Inject;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/// Checks permissions on the ids of the directory. The gate has only seen that there is one on some
/// id.
final class DirectoryGuard {
  private final Access access;
  private final DirectorySettings settings;

  @Inject
  DirectoryGuard(Access access, DirectorySettings settings) {
    this.access = access;
    this.settings = settings;
  }

  /// The ids on which the asker may do it.
  ///
  /// @param operation one of the directory, which has a single permit
  /// @throws DirectoryException if such calls are switched off
  Reach reach(Asker asker, Operation operation) {
    Permit permit = operation.permits().getFirst();
    if (permit.resourceType() == ResourceType.TENANT && !settings.isTenantApiEnabled()) {
      throw new DirectoryException(
          Reason.FORBIDDEN,
          "Expected the tenant API to be enabled, but camunda.security.multi-tenancy.api-enabled is false");
    }
    return asker.scope().grants().reach(permit);
  }

  /// @throws DirectoryException unless the asker may do it to this id
  void check(Asker asker, Operation operation, String id) {
    if (reach(asker, operation).has(id)) return;
    String reason =
        "Expected '%s' to have the permission %s for '%s', but the permission is missing"
            .formatted(asker.caller().name(), operation.permits().getFirst(), id);
    access.refused(new Refusal(asker.caller(), operation, asker.call(), reason));
    throw new DirectoryException(Reason.FORBIDDEN, reason);
  }

  /// Runs a call whose checks may throw, such that its stage fails in their place.
  static <T> CompletionStage<T> guarded(Supplier<CompletionStage<T>> call) {
    try {
      return call.get();
    } catch (DirectoryException e) {
      return CompletableFuture.failedFuture(e);
    }
  }
}
