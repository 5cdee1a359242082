package io.skep.port.in.directory;

import io.skep.domain.access.Permit;
import io.skep.domain.access.caller.Standing;
import io.skep.domain.directory.Authorization;
import io.skep.domain.directory.Memberships.Owner;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Explains why a user, client or other owner has or lacks a permission.
public interface Explanations {
  /// Answers a question. Every caller may ask about itself. A question about another owner, or with
  /// claims, needs the permission to read authorizations.
  ///
  /// @return fails as the stages of [DirectoryReads] do
  CompletionStage<Explanation> explain(Asker asker, Question question);

  /// Asks whether an owner has a permit on a resource.
  ///
  /// @param claims of the token that the owner would present; `null` if they are not known
  /// @param permit `null` to ask for all permits of the owner
  /// @param resourceId empty to ask whether there is any resource with the permit
  record Question(
      Owner owner,
      @Nullable Map<String, Object> claims,
      @Nullable Permit permit,
      String resourceId) {}

  /// One way in which an owner has an authorization.
  ///
  /// @param chain the memberships from the owner in question to the authorization's own owner
  record Reason(List<Owner> chain, Authorization authorization) {}

  /// The answer to a [Question].
  ///
  /// @param tenants `null` for all
  /// @param isAllowed `null` if no permit was asked for
  /// @param reasons all authorizations that allow it; may be empty if a role allows it, which the
  ///   notes then say
  /// @param nearMisses authorizations of the same resource type, with another ID or permission
  /// @param missing what would allow it, in a sentence; empty unless it is refused
  /// @param notes further remarks, as sentences
  record Explanation(
      Standing standing,
      @Nullable List<String> tenants,
      @Nullable Boolean isAllowed,
      List<Reason> reasons,
      List<Reason> nearMisses,
      String missing,
      List<String> notes) {}
}
