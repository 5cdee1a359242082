package io.skep.adapter.rest.identity;

import io.skep.domain.access.OwnerType;
import io.skep.domain.access.TaskProperty;
import io.skep.domain.directory.Authorization;
import io.skep.domain.directory.Identity;
import io.skep.domain.directory.Identity.Group;
import io.skep.domain.directory.Identity.MappingRule;
import io.skep.domain.directory.Identity.Role;
import io.skep.domain.directory.Identity.Tenant;
import io.skep.domain.directory.Identity.User;
import io.skep.domain.directory.IdentityType;
import io.skep.domain.directory.Predefined;
import io.skep.domain.view.field.FieldType;
import io.skep.port.in.directory.Listed;
import org.jspecify.annotations.Nullable;

/// What the items of the directory have.
final class DirectoryItems {
  static final DirectoryList<Authorization> AUTHORIZATIONS =
      new DirectoryList<Authorization>()
          .add("authorizationKey", FieldType.KEY, Authorization::key)
          .text("ownerId", Authorization::ownerId)
          .text("ownerType", each -> each.ownerType().name())
          .text("resourceType", each -> each.resourceType().name())
          .text("resourceId", Authorization::resourceId)
          .orPlural()
          .text("resourcePropertyName", each -> nameOf(each.property()))
          .orPlural()
          .add(
              "permissionTypes",
              FieldType.TEXTS,
              each -> each.permissions().stream().map(Enum::name).toList())
          .add(
              "predefined",
              FieldType.BOOLEAN,
              each -> Predefined.authorization(each.key()) != null);

  private DirectoryItems() {}

  private static String nameOf(@Nullable TaskProperty property) {
    return property == null ? "" : property.outwardName();
  }

  static DirectoryList<Listed<Identity>> of(IdentityType type) {
    var list =
        new DirectoryList<Listed<Identity>>()
            .text(type.idName(), each -> each.entry().id())
            .text("name", each -> each.entry().name());
    return switch (type) {
      case USER -> withSource(list.text("email", each -> ((User) each.entry()).email()));
      case GROUP -> list.text("description", each -> ((Group) each.entry()).description());
      case ROLE ->
          withPredefined(list.text("description", each -> ((Role) each.entry()).description()));
      case TENANT ->
          withSource(
                  withPredefined(
                      list.text("description", each -> ((Tenant) each.entry()).description())))
              .sortableBy("key", each -> each.entry().key());
      case MAPPING_RULE ->
          list.text("claimName", each -> ((MappingRule) each.entry()).claimName())
              .text("claimValue", each -> ((MappingRule) each.entry()).claimValue());
    };
  }

  /// Members of which only the id is known.
  static DirectoryList<Listed<String>> idsOf(OwnerType type) {
    var list = new DirectoryList<Listed<String>>().text(idName(type), Listed::entry);
    return type == OwnerType.USER ? withSource(list) : list;
  }

  static String idName(OwnerType type) {
    IdentityType kept = IdentityType.of(type);
    return kept == null ? "clientId" : kept.idName();
  }

  private static <T> DirectoryList<Listed<T>> withSource(DirectoryList<Listed<T>> list) {
    return list.text("source", each -> each.source().name());
  }

  private static DirectoryList<Listed<Identity>> withPredefined(
      DirectoryList<Listed<Identity>> list) {
    return list.add(
        "predefined",
        FieldType.BOOLEAN,
        each -> Predefined.has(each.entry().type(), each.entry().id()));
  }
}
