package io.skep.gateway.directory;

import io.skep.domain.access.OwnerType;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.directory.Directory;
import io.skep.domain.directory.Identity;
import io.skep.domain.directory.IdentityType;
import io.skep.domain.directory.Memberships.Owner;
import io.skep.domain.search.CaseFolding;
import io.skep.port.in.Access;
import io.skep.port.in.TenantScope;
import io.skep.port.in.directory.UserNames;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// Reads the names of users from this gateway's copy of the directory.
final class UserNamesUseCase implements UserNames {
  /// How many matching users one search examines for their tenants.
  private static final int MAX_EXAMINED = 5_000;

  private final Access access;

  @Inject
  UserNamesUseCase(Access access) {
    this.access = access;
  }

  @Override
  public SortedMap<String, String> of(
      Caller caller, TenantScope scope, Collection<String> usernames) {
    var names = new TreeMap<String, String>();
    if (usernames.isEmpty()) return names;
    Directory directory = access.standingOf(caller).directory();
    for (String username : new HashSet<>(usernames)) {
      Identity user = directory.user(username);
      if (user != null && !user.name().isBlank() && sharesTenant(scope, directory, username))
        names.put(username, user.name());
    }
    return names;
  }

  @Override
  public Found find(Caller caller, TenantScope scope, String text) {
    Directory directory = access.standingOf(caller).directory();
    var found = new ArrayList<Named>();
    Identity exact = directory.user(text);
    if (exact != null && sharesTenant(scope, directory, text))
      found.add(new Named(text, exact.name()));
    String part = CaseFolding.fold(text);
    int examined = 0;
    for (Identity user : directory.all(IdentityType.USER)) {
      if (user.id().equals(text) || !(contains(user.id(), part) || contains(user.name(), part)))
        continue;
      if (++examined > MAX_EXAMINED) return new Found(found, true);
      if (!sharesTenant(scope, directory, user.id())) continue;
      if (found.size() == MAX_FOUND) return new Found(found, true);
      found.add(new Named(user.id(), user.name()));
    }
    return new Found(found, false);
  }

  private static boolean contains(String text, String foldedPart) {
    return CaseFolding.fold(text).contains(foldedPart);
  }

  private boolean sharesTenant(TenantScope scope, Directory directory, String username) {
    if (scope.tenantIds().isEmpty()) return true;
    if (scope.tenantIds().equals(Caller.NO_TENANTS)) return false;
    Caller user = access.standingOf(directory, new Owner(OwnerType.USER, username), null).caller();
    List<String> theirs = access.tenants(user).tenantIds();
    return theirs.isEmpty() || !Collections.disjoint(theirs, scope.tenantIds());
  }
}
