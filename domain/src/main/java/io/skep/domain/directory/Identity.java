package io.skep.domain.directory;

/// What the directory keeps under an id. A text that is not set is empty.
public sealed interface Identity extends DirectoryEntry {
  IdentityType type();

  /// Differs from those of all others of its type.
  String id();

  /// Given when it is created; 0 before, and for what is [Predefined].
  long key();

  /// For people.
  String name();

  Identity withKey(long key);

  /// Somebody who signs in with a password.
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

  /// Its members have what it is granted.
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

  /// Its members may use its data.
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
