package io.skep.domain.directory;

import io.skep.domain.access.OwnerType;
import io.skep.domain.access.ResourceType;
import io.skep.domain.encoding.Numbered;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The kinds of [Identity]. Their names are the value types of their records.
public enum IdentityType implements Numbered {
  USER(1, ResourceType.USER, OwnerType.USER),
  GROUP(2, ResourceType.GROUP, OwnerType.GROUP),
  ROLE(3, ResourceType.ROLE, OwnerType.ROLE),
  TENANT(4, ResourceType.TENANT, null),
  MAPPING_RULE(5, ResourceType.MAPPING_RULE, OwnerType.MAPPING_RULE);

  private final int number;
  private final ResourceType resourceType;
  private final @Nullable OwnerType ownerType;

  IdentityType(int number, ResourceType resourceType, @Nullable OwnerType ownerType) {
    this.number = number;
    this.resourceType = resourceType;
    this.ownerType = ownerType;
  }

  /// Returns the identity type of an owner; `null` for clients, which are not stored.
  public static @Nullable IdentityType of(OwnerType ownerType) {
    for (IdentityType type : values()) if (type.ownerType == ownerType) return type;
    return null;
  }

  @Override
  public int number() {
    return number;
  }

  /// Returns the resource type for permissions on such identities.
  public ResourceType resourceType() {
    return resourceType;
  }

  /// Returns its type as an owner or a member; `null` for tenants, which are neither.
  public @Nullable OwnerType ownerType() {
    return ownerType;
  }

  /// Returns the types of members that such an identity can have.
  public List<OwnerType> memberTypes() {
    return switch (this) {
      case USER, MAPPING_RULE -> List.of();
      case GROUP -> List.of(OwnerType.USER, OwnerType.CLIENT, OwnerType.MAPPING_RULE);
      case ROLE ->
          List.of(OwnerType.USER, OwnerType.CLIENT, OwnerType.GROUP, OwnerType.MAPPING_RULE);
      case TENANT -> List.of(OwnerType.values());
    };
  }

  /// Returns the name of its ID field in requests and records.
  public String idName() {
    return switch (this) {
      case USER -> "username";
      case GROUP -> "groupId";
      case ROLE -> "roleId";
      case TENANT -> "tenantId";
      case MAPPING_RULE -> "mappingRuleId";
    };
  }

  /// Returns the name for messages, such as `mapping rule`.
  public String noun() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
