package io.skep.adapter.access;

import io.skep.domain.access.ClaimPath;
import io.skep.domain.access.OwnerType;
import io.skep.domain.access.caller.EffectiveRights;
import io.skep.domain.access.caller.Principal;
import io.skep.domain.access.caller.Standing;
import io.skep.domain.directory.Directory;
import io.skep.domain.directory.IdentityType;
import io.skep.domain.directory.Member;
import io.skep.domain.directory.Memberships.Owner;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Computes the rights that an owner would have after presenting the right password or a token.
final class AccessPreview {
  private final AccessSettings settings;
  private final Users users;
  private final Providers providers;
  private final Directory directory;
  private final EffectiveRights standings;
  private final List<String> notes = new ArrayList<>();

  AccessPreview(AccessSettings settings, Users users, Providers providers, Directory directory) {
    this.settings = settings;
    this.users = users;
    this.providers = providers;
    this.directory = directory;
    standings = new EffectiveRights(directory);
  }

  /// @param claims of the token that a user or a client would bring; `null` if they are not known
  Standing of(Owner owner, @Nullable Map<String, Object> claims) {
    if (settings.isOpen()) notes.add("Authentication is off, so every caller has full access.");
    else if (!settings.hasAuthorizations()) notes.add("Authorizations are off.");
    Standing found = find(owner, claims);
    return new Standing(
        found.caller(),
        directory,
        found.memberships(),
        found.displayName(),
        found.email(),
        List.copyOf(notes));
  }

  private Standing find(Owner owner, @Nullable Map<String, Object> claims) {
    boolean isUser = owner.type() == OwnerType.USER;
    boolean hasTokens = !providers.all().isEmpty();
    User user =
        isUser && (claims == null || !hasTokens) ? users.lastSeen(directory, owner.id()) : null;
    if (user != null) {
      if (users.isOfFile(owner.id()))
        notes.add("The users file also gives '%s' roles and tenants.".formatted(owner.id()));
      return standings.ofUser(user.caller());
    }
    if (hasTokens && (isUser || owner.type() == OwnerType.CLIENT)) return withToken(owner, claims);
    IdentityType type = IdentityType.of(owner.type());
    if (type != null && directory.find(type, owner.id()) == null)
      notes.add("There is no stored %s '%s'.".formatted(type.noun(), owner.id()));
    return standings.ofOwner(owner);
  }

  private Standing withToken(Owner owner, @Nullable Map<String, Object> claims) {
    if (claims == null)
      notes.add(
          "No claims were given, so mapping rules, groups and roles that depend on a token's claims are not included.");
    Map<String, Object> said = Objects.requireNonNullElse(claims, Map.of());
    Tokens tokens =
        Objects.requireNonNullElse(
            providers.of(String.valueOf(said.get("iss"))), providers.all().getFirst());
    var principal =
        new Principal(owner.id(), owner.type() == OwnerType.CLIENT, tokens.issuerName(), said, "");
    ClaimPath groupsClaim = tokens.claims().provider().claims().groups();
    if (groupsClaim != null) noteReplacedGroups(owner, groupsClaim);
    return standings.ofToken(tokens.claims().token(principal));
  }

  private void noteReplacedGroups(Owner owner, ClaimPath groupsClaim) {
    List<String> assigned =
        directory.membershipsOf(owner.type(), owner.id()).stream()
            .filter(member -> member.holderType() == IdentityType.GROUP)
            .map(Member::holderId)
            .toList();
    if (assigned.isEmpty()) return;
    notes.add(
        "The groups to which '%s' is assigned here are ignored: %s. The token claim '%s' determines the groups instead."
            .formatted(owner.id(), String.join(", ", assigned), groupsClaim));
  }
}
