package io.skep.port.in.directory;

import io.skep.domain.access.Permit;
import io.skep.domain.access.caller.Standing;
import io.skep.domain.directory.Authorization;
import io.skep.domain.directory.Memberships.Owner;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Answers why somebody may do something, or may not.
public interface Explanations {
  /// Everybody may ask about themselves. To ask about others, or with claims, takes the permission
  /// to read authorizations.
  ///
  /// @return fails as the stages of [DirectoryReads] do
  CompletionStage<Explanation> explain(Asker asker, Question question);

  /// Whether an owner has a permit on a resource.
  ///
  /// @param claims of the token that the owner would bring; `null` if they are not known
  /// @param permit `null` to ask for all that the owner has
  /// @param resourceId empty to ask whether there is any resource with the permit
  record Question(
      Owner owner,
      @Nullable Map<String, Object> claims,
      @Nullable Permit permit,
      String resourceId) {}

  /// One way in which an owner has an authorization.
  ///
  /// @param chain from the one who is asked about to the authorization's own owner
  record Reason(List<Owner> chain, Authorization authorization) {}

  /// The answer to a [Question].
  ///
  /// @param tenants `null` for all
  /// @param isAllowed `null` if no permit was asked for
  /// @param reasons all that allow it; there may be none where a role does, as the notes say then
  /// @param nearMisses of the same resource type, with another id or permission
  /// @param missing what would allow it, in a sentence; empty unless it is refused
  /// @param notes sentences
  record Explanation(
      Standing standing,
      @Nullable List<String> tenants,
      @Nullable Boolean isAllowed,
      List<Reason> reasons,
      List<Reason> nearMisses,
      String missing,
      List<String> notes) {}
}
