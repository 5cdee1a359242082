package io.skep.domain.directory;

import io.skep.domain.access.Grants;
import io.skep.domain.access.OwnerType;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.TaskProperty;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/// Resolves the direct and indirect memberships of one owner in a [Directory], and the grants that
/// follow from them. Immutable.
public final class Memberships {
  private final Directory directory;
  private final Owner self;
  private final boolean isGroupedOutside;

  /// Each owner whose rights `self` has, with the members through which `self` belongs to it.
  private final Map<Owner, Set<Owner>> through = new LinkedHashMap<>();

  private final SortedSet<String> tenants = new TreeSet<>();

  /// A user, client, group, role or mapping rule: anything that can have authorizations.
  public record Owner(OwnerType type, String id) {}

  /// Resolves the memberships of `self`.
  ///
  /// @param outside memberships from outside the directory: the mapping rules and groups of a
  ///   token, and the roles from the configuration
  /// @param isGroupedOutside whether to ignore the directory's group memberships
  public Memberships(
      Directory directory, Owner self, Collection<Owner> outside, boolean isGroupedOutside) {
    this.directory = directory;
    this.self = self;
    this.isGroupedOutside = isGroupedOutside;
    through.put(self, Set.of());
    for (Owner owner : outside) join(self, owner);
    follow(self);
  }

  private void follow(Owner member) {
    for (Member each : directory.membershipsOf(member.type(), member.id())) {
      OwnerType type = each.holderType().ownerType();
      if (type == null) tenants.add(each.holderId());
      else if (type != OwnerType.GROUP || !isGroupedOutside)
        join(member, new Owner(type, each.holderId()));
    }
  }

  private void join(Owner member, Owner holder) {
    boolean isNew = !through.containsKey(holder);
    through.computeIfAbsent(holder, _ -> new LinkedHashSet<>()).add(member);
    if (isNew) follow(holder);
  }

  public Owner self() {
    return self;
  }

  /// Returns the sorted IDs of the owner's groups, roles or mapping rules, including the owner
  /// itself.
  public List<String> ids(OwnerType type) {
    return through.keySet().stream()
        .filter(each -> each.type() == type)
        .map(Owner::id)
        .sorted()
        .toList();
  }

  /// In the order of their ids.
  public List<String> tenants() {
    return List.copyOf(tenants);
  }

  /// Returns all authorizations, the direct ones first.
  public List<Authorization> authorizations() {
    return through.keySet().stream()
        .flatMap(owner -> directory.authorizationsOf(owner.type(), owner.id()).stream())
        .toList();
  }

  /// Returns each chain of memberships from [#self] to an owner, both included; empty if there is
  /// none.
  public List<List<Owner>> chainsTo(Owner owner) {
    if (owner.equals(self)) return List.of(List.of(self));
    var chains = new ArrayList<List<Owner>>();
    for (Owner member : through.getOrDefault(owner, Set.of())) {
      for (List<Owner> chain : chainsTo(member)) {
        var longer = new ArrayList<>(chain);
        longer.add(owner);
        chains.add(List.copyOf(longer));
      }
    }
    return Collections.unmodifiableList(chains);
  }

  /// What all authorizations allow together.
  public Grants grants() {
    String username = self.type() == OwnerType.USER ? self.id() : "";
    List<String> groups = ids(OwnerType.GROUP);
    if (through.containsKey(new Owner(OwnerType.ROLE, Predefined.ADMIN)))
      return new Grants(true, Map.of(), Map.of(), username, Set.copyOf(groups));
    var grants = new Grants.Builder();
    for (Authorization each : authorizations()) {
      TaskProperty property = each.property();
      for (PermissionType permission : each.permissions()) {
        if (property == null)
          grants.on(new Permit(each.resourceType(), permission), each.resourceId());
        else grants.onTasks(permission, property);
      }
    }
    return grants.build(username, groups);
  }
}
