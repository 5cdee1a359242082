package io.skep.adapter.access;

import io.skep.domain.access.Grants;
import io.skep.domain.access.OwnerType;
import io.skep.domain.directory.Directory;
import io.skep.domain.directory.Identity;
import io.skep.domain.directory.IdentityType;
import io.skep.domain.directory.Memberships;
import io.skep.domain.directory.Memberships.Owner;
import io.skep.domain.engine.Tenants;
import io.skep.port.in.Caller;
import io.skep.port.in.Principal;
import io.skep.port.in.Role;
import io.skep.port.in.access.Standing;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Adds what a directory gives somebody to what the file of users or a token does.
record EffectiveRights(Directory directory) {

  /// What somebody has without the directory.
  ///
  /// @param tenants `null` for all
  /// @param groups `null` if the directory tells them
  /// @param claims `null` without a token
  private record Own(
      Owner self,
      @Nullable Principal principal,
      Set<Role> roles,
      @Nullable List<String> tenants,
      @Nullable List<String> groups,
      @Nullable Map<String, Object> claims) {}

  /// @param user as [User#caller] has it
  Standing ofUser(Caller user) {
    var self = new Owner(OwnerType.USER, user.name());
    List<String> tenants = user.tenants().isEmpty() ? null : user.tenants();
    Identity.User known = directory.user(user.name());
    var own = new Own(self, user.principal(), user.roles(), tenants, null, null);
    return known == null ? of(own, "", "") : of(own, known.name(), known.email());
  }

  Standing ofToken(Principal principal, TokenClaims reader) {
    var self =
        new Owner(principal.isClient() ? OwnerType.CLIENT : OwnerType.USER, principal.name());
    Map<String, Object> claims = principal.claims();
    var own =
        new Own(
            self,
            principal,
            reader.roles(claims),
            reader.tenants(claims),
            reader.groups(claims),
            claims);
    return of(own, TokenClaims.displayName(claims), TokenClaims.email(claims));
  }

  /// Of an owner who has nothing but what the directory gives.
  Standing ofOwner(Owner owner) {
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
    for (String id : TokenClaims.mappingRuleIds(directory, claims))
      owners.add(new Owner(OwnerType.MAPPING_RULE, id));
    return owners;
  }

  /// As [Caller#tenants] has them, where an empty list means all.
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
