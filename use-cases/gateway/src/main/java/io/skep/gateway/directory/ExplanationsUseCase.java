package io.skep.gateway.directory;

import io.skep.domain.access.OwnerType;
import io.skep.domain.access.Reach;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Principal;
import io.skep.domain.access.caller.Standing;
import io.skep.domain.directory.Memberships.Owner;
import io.skep.port.in.Access;
import io.skep.port.in.access.Operation;
import io.skep.port.in.directory.Asker;
import io.skep.port.in.directory.Explanations;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Explains why a user or other owner has or lacks a permission, from the leader's current identity
/// data. Explaining the rights of others requires the permission to read authorizations.
final class ExplanationsUseCase implements Explanations {
  private final DirectoryCalls calls;
  private final DirectoryGuard guard;
  private final Access access;

  @Inject
  ExplanationsUseCase(DirectoryCalls calls, DirectoryGuard guard, Access access) {
    this.calls = calls;
    this.guard = guard;
    this.access = access;
  }

  @Override
  public CompletionStage<Explanation> explain(Asker asker, Question question) {
    return DirectoryGuard.guarded(
        () -> {
          // Invented claims would reveal the mapping rules.
          boolean isOwn = question.claims() == null && isSelf(asker.caller(), question.owner());
          if (!isOwn) guard.check(asker, Operation.READ_AUTHORIZATION, Reach.WILDCARD);
          Map<String, Object> claims = isOwn ? claimsOf(asker.caller()) : question.claims();
          return calls.read(
              directory -> {
                Standing standing = access.standingOf(directory, question.owner(), claims);
                return new Explainer(standing, access.isOpen()).explain(question);
              });
        });
  }

  private static boolean isSelf(Caller caller, Owner owner) {
    return owner.type() == (caller.isClient() ? OwnerType.CLIENT : OwnerType.USER)
        && owner.id().equals(caller.name());
  }

  private static @Nullable Map<String, Object> claimsOf(Caller caller) {
    Principal principal = caller.principal();
    if (principal == null || principal.hasPassword()) return null;
    var claims = new HashMap<>(principal.claims());
    claims.put("iss", principal.issuer());
    return claims;
  }
}
