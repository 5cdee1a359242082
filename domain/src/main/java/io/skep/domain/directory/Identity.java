package io.skep.domain.directory;

/// A user, group, role, tenant or mapping rule in the [Directory]. Unset strings are empty.
public sealed interface Identity extends DirectoryEntry {
  IdentityType type();

  /// Returns the ID, which is unique within its type.
  String id();

  /// Returns the key, which is assigned on creation; 0 before that, and for [Predefined]
  /// identities.
  long key();

  /// Returns the display name.
  String name();

  Identity withKey(long key);

  /// A user who signs in with a password.
  ///
  /// @param passwordHash as in a users file; never shown
  record User(long key, String username, String name, String email, String passwordHash)
      implements Identity {
    @Override
    public IdentityType type() {
      return IdentityType.USER;
    }

    @Override
    public String id() {
      return username;
    }

    @Override
    public User withKey(long key) {
      return new User(key, username, name, email, passwordHash);
    }

    public User withPasswordHash(String passwordHash) {
      return new User(key, username, name, email, passwordHash);
    }

    @Override
    public String toString() {
      return "User[key=%d, username=%s, name=%s, email=%s]".formatted(key, username, name, email);
    }
  }

  /// A group, whose members inherit its authorizations.
  record Group(long key, String groupId, String name, String description) implements Identity {
    @Override
    public IdentityType type() {
      return IdentityType.GROUP;
    }

    @Override
    public String id() {
      return groupId;
    }

    @Override
    public Group withKey(long key) {
      return new Group(key, groupId, name, description);
    }
  }

  /// Like a group, but groups can be its members.
  record Role(long key, String roleId, String name, String description) implements Identity {
    @Override
    public IdentityType type() {
      return IdentityType.ROLE;
    }

    @Override
    public String id() {
      return roleId;
    }

    @Override
    public Role withKey(long key) {
      return new Role(key, roleId, name, description);
    }
  }

  /// A tenant, whose members may access its data.
  record Tenant(long key, String tenantId, String name, String description) implements Identity {
    @Override
    public IdentityType type() {
      return IdentityType.TENANT;
    }

    @Override
    public String id() {
      return tenantId;
    }

    @Override
    public Tenant withKey(long key) {
      return new Tenant(key, tenantId, name, description);
    }
  }

  /// Stands for all callers whose token has a claim with a value.
  ///
  /// @param claimName a name or a JSONPath
  record MappingRule(
      long key, String mappingRuleId, String name, String claimName, String claimValue)
      implements Identity {
    @Override
    public IdentityType type() {
      return IdentityType.MAPPING_RULE;
    }

    @Override
    public String id() {
      return mappingRuleId;
    }

    @Override
    public MappingRule withKey(long key) {
      return new MappingRule(key, mappingRuleId, name, claimName, claimValue);
    }
  }
}
