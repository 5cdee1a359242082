package io.skep.port.in.directory;

import io.skep.domain.directory.IdentityType;
import io.skep.port.in.access.Operation;

/// The [Operation]s that govern the API calls for one type of identity.
///
/// @param update also for adding and removing members
public record DirectoryOperations(
    Operation search,
    Operation read,
    Operation readMembers,
    Operation create,
    Operation update,
    Operation delete) {
  public static DirectoryOperations of(IdentityType type) {
    return switch (type) {
      case USER ->
          new DirectoryOperations(
              Operation.SEARCH_USERS,
              Operation.READ_USER,
              Operation.READ_USER,
              Operation.CREATE_USER,
              Operation.UPDATE_USER,
              Operation.DELETE_USER);
      case GROUP ->
          new DirectoryOperations(
              Operation.SEARCH_GROUPS,
              Operation.READ_GROUP,
              Operation.READ_GROUP,
              Operation.CREATE_GROUP,
              Operation.UPDATE_GROUP,
              Operation.DELETE_GROUP);
      case ROLE ->
          new DirectoryOperations(
              Operation.SEARCH_ROLES,
              Operation.READ_ROLE,
              Operation.READ_ROLE,
              Operation.CREATE_ROLE,
              Operation.UPDATE_ROLE,
              Operation.DELETE_ROLE);
      case TENANT ->
          new DirectoryOperations(
              Operation.SEARCH_TENANTS,
              Operation.READ_TENANT,
              Operation.READ_TENANT_MEMBERS,
              Operation.CREATE_TENANT,
              Operation.UPDATE_TENANT,
              Operation.DELETE_TENANT);
      case MAPPING_RULE ->
          new DirectoryOperations(
              Operation.SEARCH_MAPPING_RULES,
              Operation.READ_MAPPING_RULE,
              Operation.READ_MAPPING_RULE,
              Operation.CREATE_MAPPING_RULE,
              Operation.UPDATE_MAPPING_RULE,
              Operation.DELETE_MAPPING_RULE);
    };
  }
}
