package io.skep.adapter.config.keys.access;

import static io.skep.adapter.config.keys.access.InitialKeys.AUTHORIZATIONS;
import static io.skep.adapter.config.keys.access.InitialKeys.CLAIM_NAME;
import static io.skep.adapter.config.keys.access.InitialKeys.CLAIM_VALUE;
import static io.skep.adapter.config.keys.access.InitialKeys.DEFAULT_ROLES;
import static io.skep.adapter.config.keys.access.InitialKeys.DESCRIPTION;
import static io.skep.adapter.config.keys.access.InitialKeys.EMAIL;
import static io.skep.adapter.config.keys.access.InitialKeys.GROUPS;
import static io.skep.adapter.config.keys.access.InitialKeys.GROUP_ID;
import static io.skep.adapter.config.keys.access.InitialKeys.NAME;
import static io.skep.adapter.config.keys.access.InitialKeys.OF_CLIENTS;
import static io.skep.adapter.config.keys.access.InitialKeys.OF_GROUPS;
import static io.skep.adapter.config.keys.access.InitialKeys.OF_MAPPINGS;
import static io.skep.adapter.config.keys.access.InitialKeys.OF_ROLES;
import static io.skep.adapter.config.keys.access.InitialKeys.OF_RULES;
import static io.skep.adapter.config.keys.access.InitialKeys.OF_USERS;
import static io.skep.adapter.config.keys.access.InitialKeys.OWNER_ID;
import static io.skep.adapter.config.keys.access.InitialKeys.OWNER_TYPE;
import static io.skep.adapter.config.keys.access.InitialKeys.PASSWORD;
import static io.skep.adapter.config.keys.access.InitialKeys.PERMISSIONS;
import static io.skep.adapter.config.keys.access.InitialKeys.PROPERTY;
import static io.skep.adapter.config.keys.access.InitialKeys.RESOURCE_ID;
import static io.skep.adapter.config.keys.access.InitialKeys.RESOURCE_TYPE;
import static io.skep.adapter.config.keys.access.InitialKeys.ROLES;
import static io.skep.adapter.config.keys.access.InitialKeys.ROLE_ID;
import static io.skep.adapter.config.keys.access.InitialKeys.RULES;
import static io.skep.adapter.config.keys.access.InitialKeys.RULE_ID;
import static io.skep.adapter.config.keys.access.InitialKeys.TENANTS;
import static io.skep.adapter.config.keys.access.InitialKeys.TENANT_ID;
import static io.skep.adapter.config.keys.access.InitialKeys.USERNAME;
import static io.skep.adapter.config.keys.access.InitialKeys.USERS;

import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Key;
import io.skep.adapter.config.KeyGroup;
import io.skep.adapter.config.Paths;
import io.skep.domain.access.ClaimPath;
import io.skep.domain.access.OwnerType;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.ResourceType;
import io.skep.domain.access.TaskProperty;
import io.skep.domain.directory.Authorization;
import io.skep.domain.directory.Directory;
import io.skep.domain.directory.DirectoryContent;
import io.skep.domain.directory.Identity;
import io.skep.domain.directory.IdentityType;
import io.skep.domain.directory.Member;
import io.skep.domain.directory.Predefined;
import io.skep.domain.engine.admin.directory.EntryChecks;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads what `camunda.security.initialization` lists, and finds fault with each entry.
public final class InitialEntries {
  private static final List<Map.Entry<Key<List<String>>, OwnerType>> MEMBERS =
      List.of(
          Map.entry(OF_USERS, OwnerType.USER),
          Map.entry(OF_CLIENTS, OwnerType.CLIENT),
          Map.entry(OF_GROUPS, OwnerType.GROUP),
          Map.entry(OF_ROLES, OwnerType.ROLE),
          Map.entry(OF_RULES, OwnerType.MAPPING_RULE),
          Map.entry(OF_MAPPINGS, OwnerType.MAPPING_RULE));

  private final Configuration configuration;
  private final List<Identity> identities = new ArrayList<>();
  private final Set<Member> members = new LinkedHashSet<>();
  private final Set<Authorization> authorizations = new LinkedHashSet<>();
  private final Map<String, String> passwords = new HashMap<>();
  private final Map<String, String> problems = new LinkedHashMap<>();

  /// Has nothing unless Camunda's keys protect the API.
  public InitialEntries(Configuration configuration) {
    this.configuration = configuration;
    if (!AuthenticationKeys.isProtected(configuration)) return;
    if (!AuthenticationKeys.asksForTokens(configuration)) each(USERS, this::user);
    each(RULES, this::rule);
    each(GROUPS, entry -> holder(entry, GROUP_ID, Identity.Group::new));
    each(ROLES, entry -> holder(entry, ROLE_ID, Identity.Role::new));
    each(TENANTS, entry -> holder(entry, TENANT_ID, Identity.Tenant::new));
    each(DEFAULT_ROLES, entry -> members(entry, IdentityType.ROLE, role(entry)));
    each(AUTHORIZATIONS, this::authorization);
  }

  /// Its users have no hashes yet.
  public DirectoryContent content() {
    return new DirectoryContent(identities, List.copyOf(members), List.copyOf(authorizations));
  }

  /// By username.
  public Map<String, String> passwords() {
    return passwords;
  }

  /// What stops the start, by the name of each entry that makes no sense.
  public Map<String, String> problems() {
    return problems;
  }

  private void each(KeyGroup group, Consumer<Entry> reader) {
    for (String id : configuration.entries(group)) {
      var entry = new Entry(group, id);
      try {
        reader.accept(entry);
      } catch (IllegalArgumentException e) {
        problems.put(group.nameOf(id), String.valueOf(e.getMessage()));
      }
    }
  }

  private void user(Entry entry) {
    String username = entry.required(USERNAME);
    entry.required(PASSWORD);
    add(new Identity.User(0, username, entry.text(NAME), entry.text(EMAIL), ""));
    passwords.put(username, entry.of(PASSWORD));
  }

  private void rule(Entry entry) {
    String id = entry.required(RULE_ID);
    String claim = ClaimPath.parse(entry.required(CLAIM_NAME)).toString();
    add(new Identity.MappingRule(0, id, entry.name(id), claim, entry.required(CLAIM_VALUE)));
  }

  private interface Holder {
    Identity of(long key, String id, String name, String description);
  }

  private void holder(Entry entry, Key<String> idField, Holder holder) {
    String id = entry.required(idField);
    Identity identity = holder.of(0, id, entry.name(id), entry.text(DESCRIPTION));
    if (!Predefined.has(identity.type(), id)) add(identity);
    members(entry, identity.type(), id);
  }

  private void add(Identity identity) {
    refuse(EntryChecks.problemOf(identity));
    boolean isFree =
        identity.type() == IdentityType.GROUP || identity.type() == IdentityType.TENANT;
    Pattern ids = AccessKeys.idPattern(configuration);
    if (!isFree && !ids.matcher(identity.id()).matches()) {
      refuse(
          "The ID must match %s (%s), but it is '%s'"
              .formatted(ids, AuthenticationKeys.ID_PATTERN.name(), identity.id()));
    }
    if (identities.stream()
        .anyMatch(each -> each.type() == identity.type() && each.id().equals(identity.id()))) {
      throw new IllegalArgumentException(
          "The %s '%s' appears twice".formatted(identity.type().noun(), identity.id()));
    }
    identities.add(identity);
  }

  private void members(Entry entry, IdentityType type, String id) {
    for (var kind : MEMBERS) {
      if (!entry.group.fields().contains(kind.getKey())) continue;
      for (String memberId : entry.of(kind.getKey())) {
        var member = new Member(type, id, kind.getValue(), memberId);
        refuse(EntryChecks.problemOf(member));
        members.add(member);
      }
    }
  }

  /// A key does not keep the case of a role's id, nor its dashes.
  private String role(Entry entry) {
    List<String> roles =
        Stream.concat(Directory.INITIAL.all(IdentityType.ROLE).stream(), identities.stream())
            .filter(each -> each.type() == IdentityType.ROLE)
            .map(Identity::id)
            .toList();
    return oneOf("a role", entry.id, roles, role -> role.replace(".", ""));
  }

  private void authorization(Entry entry) {
    OwnerType ownerType = constant(entry, OWNER_TYPE, OwnerType.values());
    ResourceType type = constant(entry, RESOURCE_TYPE, ResourceType.values());
    if (entry.of(PERMISSIONS).isEmpty()) throw missing(PERMISSIONS);
    List<PermissionType> permissions =
        entry.of(PERMISSIONS).stream()
            .map(name -> oneOf("a permission on " + type, name, type.permissions(), Enum::name))
            .toList();
    String name = entry.text(PROPERTY);
    TaskProperty property =
        name.isEmpty()
            ? null
            : oneOf(
                PROPERTY.name(), name, List.of(TaskProperty.values()), TaskProperty::outwardName);
    String resourceId = property == null ? entry.required(RESOURCE_ID) : entry.text(RESOURCE_ID);
    var authorization =
        new Authorization(
            0, ownerType, entry.required(OWNER_ID), type, resourceId, property, permissions);
    refuse(EntryChecks.problemOf(authorization));
    authorizations.add(authorization);
  }

  private static void refuse(@Nullable String problem) {
    if (problem != null) throw new IllegalArgumentException(problem);
  }

  private static <E extends Enum<E>> E constant(Entry entry, Key<String> field, E[] constants) {
    return oneOf(field.name(), entry.required(field), List.of(constants), Enum::name);
  }

  private static <T> T oneOf(String what, String text, List<T> choices, Function<T, String> name) {
    for (T choice : choices)
      if (Paths.ofName(name.apply(choice)).equals(Paths.ofName(text))) return choice;
    throw new IllegalArgumentException(
        "Use %s, one of %s, instead of '%s'"
            .formatted(what, String.join(", ", choices.stream().map(name).toList()), text));
  }

  private static IllegalArgumentException missing(Key<?> field) {
    return new IllegalArgumentException("The field %s is missing".formatted(field.name()));
  }

  private final class Entry {
    final KeyGroup group;
    final String id;

    Entry(KeyGroup group, String id) {
      this.group = group;
      this.id = id;
    }

    <T> T of(Key<T> field) {
      return configuration.of(group.key(id, field));
    }

    String text(Key<String> field) {
      return of(field).strip();
    }

    String required(Key<String> field) {
      if (text(field).isEmpty()) throw missing(field);
      return text(field);
    }

    String name(String fallback) {
      return text(NAME).isEmpty() ? fallback : text(NAME);
    }
  }
}
