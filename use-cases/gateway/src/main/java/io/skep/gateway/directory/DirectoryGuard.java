package io.skep.gateway.directory;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.access.Permit;
import io.skep.domain.access.Reach;
import io.skep.domain.access.ResourceType;
import io.skep.domain.access.caller.Caller;
import io.skep.port.in.Access;
import io.skep.port.in.access.Operation;
import io.skep.port.in.access.Refusal;
import io.skep.port.in.directory.Asker;
import io.skep.port.in.directory.DirectoryException;
import io.skep.port.in.directory.DirectoryException.Reason;
import io.skep.port.in.directory.DirectorySettings;
import jakarta.inject.Inject;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/// Checks a caller's permission for a specific ID in the directory. The API's gate has only checked
/// that the caller has the permission for some ID.
final class DirectoryGuard {
  private final Access access;
  private final DirectorySettings settings;

  @Inject
  DirectoryGuard(Access access, DirectorySettings settings) {
    this.access = access;
    this.settings = settings;
  }

  /// The IDs on which the caller may perform an operation.
  ///
  /// @param operation a directory operation, which has a single permit
  /// @throws DirectoryException if such calls are disabled
  Reach reach(Asker asker, Operation operation) {
    Permit permit = operation.permits().getFirst();
    if (permit.resourceType() == ResourceType.TENANT && !settings.isTenantApiEnabled()) {
      throw new DirectoryException(
          Reason.FORBIDDEN,
          "Expected the tenant API to be enabled, but camunda.security.multi-tenancy.api-enabled is false");
    }
    return asker.scope().grants().reach(permit);
  }

  /// Throws a [DirectoryException] unless the caller may perform the operation on this ID.
  void check(Asker asker, Operation operation, String id) {
    if (reach(asker, operation).has(id)) return;
    String reason =
        "Expected '%s' to have the permission %s for '%s', but the permission is missing"
            .formatted(asker.caller().name(), operation.permits().getFirst(), id);
    access.refused(new Refusal(asker.caller(), operation, asker.call(), reason));
    throw new DirectoryException(Reason.FORBIDDEN, reason);
  }

  /// Checks a password as a sign-in does, so that the same throttling applies. The stage fails with
  /// a [DirectoryException] if it is wrong, or cannot be checked now.
  CompletionStage<Caller> checkPassword(String username, String password) {
    var checked = new CompletableFuture<Caller>();
    byte[] credentials = (username + ":" + password).getBytes(UTF_8);
    access.identify(
        "Basic " + Base64.getEncoder().encodeToString(credentials),
        new Access.Listener() {
          @Override
          public void identified(Caller caller) {
            checked.complete(caller);
          }

          @Override
          public void unknown(String reason) {
            checked.completeExceptionally(
                new DirectoryException(
                    Reason.FORBIDDEN,
                    "Expected the current password of '%s', but it is wrong".formatted(username)));
          }

          @Override
          public void undecided(String reason) {
            checked.completeExceptionally(
                new DirectoryException(Reason.RESOURCE_EXHAUSTED, reason));
          }
        });
    return checked;
  }

  /// Runs a call, and converts a [DirectoryException] from its checks into a failed stage.
  static <T> CompletionStage<T> guarded(Supplier<CompletionStage<T>> call) {
    try {
      return call.get();
    } catch (DirectoryException e) {
      return CompletableFuture.failedFuture(e);
    }
  }
}
