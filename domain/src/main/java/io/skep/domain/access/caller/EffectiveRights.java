package io.skep.domain.access.caller;

import io.skep.domain.access.ClaimPath;
import io.skep.domain.access.Grants;
import io.skep.domain.access.OwnerType;
import io.skep.domain.directory.Directory;
import io.skep.domain.directory.Identity;
import io.skep.domain.directory.Identity.MappingRule;
import io.skep.domain.directory.IdentityType;
import io.skep.domain.directory.Memberships;
import io.skep.domain.directory.Memberships.Owner;
import io.skep.domain.engine.Tenants;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Combines the rights from the users file or a token with those from the directory.
public record EffectiveRights(Directory directory) {

  /// What a verified token says about its owner.
  ///
  /// @param tenants empty for none
  /// @param groups `null` if the provider's tokens name no groups
  /// @param displayName empty if the token has none
  /// @param email empty if the token has none
  public record Token(
      Principal principal,
      Set<Role> roles,
      List<String> tenants,
      @Nullable List<String> groups,
      String displayName,
      String email) {}

  /// An owner's rights without the directory.
  ///
  /// @param tenants `null` for all
  /// @param groups `null` if the directory provides them
  /// @param claims `null` without a token
  private record Own(
      Owner self,
      @Nullable Principal principal,
      Set<Role> roles,
      @Nullable List<String> tenants,
      @Nullable List<String> groups,
      @Nullable Map<String, Object> claims) {}

  /// Returns the rights of a user with a password.
  ///
  /// @param user with the roles and tenants from the users file
  public Standing ofUser(Caller user) {
    var self = new Owner(OwnerType.USER, user.name());
    List<String> tenants = user.tenants().isEmpty() ? null : user.tenants();
    Identity.User known = directory.user(user.name());
    var own = new Own(self, user.principal(), user.roles(), tenants, null, null);
    return known == null ? of(own, "", "") : of(own, known.name(), known.email());
  }

  /// Returns the rights of a token's owner, including those from matching mapping rules.
  public Standing ofToken(Token token) {
    Principal principal = token.principal();
    var self =
        new Owner(principal.isClient() ? OwnerType.CLIENT : OwnerType.USER, principal.name());
    var own =
        new Own(
            self, principal, token.roles(), token.tenants(), token.groups(), principal.claims());
    return of(own, token.displayName(), token.email());
  }

  /// Returns the rights of an owner that has only those from the directory.
  public Standing ofOwner(Owner owner) {
    IdentityType type = IdentityType.of(owner.type());
    Identity known = type == null ? null : directory.find(type, owner.id());
    return of(
        new Own(owner, null, Set.of(), List.of(), null, null),
        known == null ? "" : known.name(),
        "");
  }

  private Standing of(Own own, String displayName, String email) {
    var memberships = new Memberships(directory, own.self(), outside(own), own.groups() != null);
    Grants grants = memberships.grants();
    var roles = EnumSet.noneOf(Role.class);
    for (Role role : Role.values())
      if (memberships.ids(OwnerType.ROLE).contains(idOf(role))) roles.add(role);
    if (grants.isAll()) roles.add(Role.ADMINISTER);
    boolean isClient = own.self().type() == OwnerType.CLIENT;
    var caller =
        new Caller(
            own.self().id(), roles, tenants(own, memberships), isClient, grants, own.principal());
    return new Standing(caller, directory, memberships, displayName, email, List.of());
  }

  private List<Owner> outside(Own own) {
    var owners = new ArrayList<Owner>();
    own.roles().stream()
        .sorted()
        .forEach(role -> owners.add(new Owner(OwnerType.ROLE, idOf(role))));
    for (String group : Objects.requireNonNullElse(own.groups(), List.<String>of()))
      owners.add(new Owner(OwnerType.GROUP, group));
    Map<String, Object> claims = own.claims();
    if (claims == null) return owners;
    for (String id : mappingRuleIds(claims)) owners.add(new Owner(OwnerType.MAPPING_RULE, id));
    return owners;
  }

  /// Returns the sorted IDs of the mapping rules that match the claims.
  private Set<String> mappingRuleIds(Map<String, Object> claims) {
    var ids = new TreeSet<String>();
    for (String name : directory.claimNames()) {
      ClaimPath path = ClaimPath.parseOrNull(name);
      if (path == null) continue;
      for (String value : path.values(claims))
        for (MappingRule rule : directory.mappingRules(name, value)) ids.add(rule.id());
    }
    return ids;
  }

  /// Returns the tenants in the form of [Caller#tenants], where an empty list means all.
  private static List<String> tenants(Own own, Memberships memberships) {
    List<String> named = own.tenants();
    if (named == null) return List.of();
    List<String> all =
        Stream.concat(named.stream(), memberships.tenants().stream())
            .filter(id -> !Caller.NO_TENANTS.contains(id))
            .distinct()
            .toList();
    if (all.contains(Tenants.ALL)) return List.of();
    return all.isEmpty() ? Caller.NO_TENANTS : all;
  }

  private static String idOf(Role role) {
    return role.name().toLowerCase(Locale.ROOT);
  }
}
