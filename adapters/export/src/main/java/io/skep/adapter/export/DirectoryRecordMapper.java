package io.skep.adapter.export;

import io.skep.domain.access.Reach;
import io.skep.domain.access.TaskProperty;
import io.skep.domain.directory.Authorization;
import io.skep.domain.directory.Identity;
import io.skep.domain.directory.Identity.Group;
import io.skep.domain.directory.Identity.MappingRule;
import io.skep.domain.directory.Identity.Role;
import io.skep.domain.directory.Identity.Tenant;
import io.skep.domain.directory.Identity.User;
import io.skep.domain.directory.IdentityType;
import io.skep.domain.directory.Member;
import io.skep.domain.engine.admin.directory.DirectoryCommand;
import io.skep.domain.engine.admin.directory.DirectoryCommand.AddMember;
import io.skep.domain.engine.admin.directory.DirectoryCommand.ConfigureGroupNames;
import io.skep.domain.engine.admin.directory.DirectoryCommand.CreateAuthorization;
import io.skep.domain.engine.admin.directory.DirectoryCommand.CreateIdentity;
import io.skep.domain.engine.admin.directory.DirectoryCommand.DeleteAuthorization;
import io.skep.domain.engine.admin.directory.DirectoryCommand.DeleteIdentity;
import io.skep.domain.engine.admin.directory.DirectoryCommand.EndSession;
import io.skep.domain.engine.admin.directory.DirectoryCommand.InitializeDirectory;
import io.skep.domain.engine.admin.directory.DirectoryCommand.OfferSessionKey;
import io.skep.domain.engine.admin.directory.DirectoryCommand.RemoveMember;
import io.skep.domain.engine.admin.directory.DirectoryCommand.UpdateAuthorization;
import io.skep.domain.engine.admin.directory.DirectoryCommand.UpdateIdentity;
import io.skep.domain.engine.admin.directory.DirectoryEvent;
import io.skep.domain.engine.admin.directory.DirectoryEvent.AuthorizationChanged;
import io.skep.domain.engine.admin.directory.DirectoryEvent.Change;
import io.skep.domain.engine.admin.directory.DirectoryEvent.IdentityChanged;
import io.skep.domain.engine.admin.directory.DirectoryEvent.MemberAdded;
import io.skep.domain.engine.admin.directory.DirectoryEvent.MemberRemoved;

/// Maps events and commands for identity data, such as users and authorizations, to records. No
/// record contains a password or its hash.
final class DirectoryRecordMapper {
  private DirectoryRecordMapper() {}

  /// Maps an event to a record, or returns `null` for internal events, which are not exported.
  static Vocabulary of(DirectoryEvent event) {
    return switch (event) {
      case IdentityChanged(Change change, Identity identity) ->
          new Vocabulary(identity.type().name(), change.name(), to -> identity(identity, to));
      case AuthorizationChanged(Change change, Authorization authorization) ->
          new Vocabulary("AUTHORIZATION", change.name(), to -> authorization(authorization, to));
      case MemberAdded(long key, Member member) ->
          new Vocabulary(member.holderType().name(), "ENTITY_ADDED", to -> member(key, member, to));
      case MemberRemoved(long key, Member member) ->
          new Vocabulary(
              member.holderType().name(), "ENTITY_REMOVED", to -> member(key, member, to));
      default -> null;
    };
  }

  /// Writes the value of an exported command.
  static void value(DirectoryCommand command, JsonLine to) {
    switch (command) {
      case CreateIdentity(Identity identity) -> identity(identity, to);
      case UpdateIdentity(Identity identity) -> identity(identity, to);
      case DeleteIdentity(IdentityType type, String id) -> to.text(type.idName(), id);
      case AddMember(Member member, _) -> member(-1, member, to);
      case RemoveMember(Member member) -> member(-1, member, to);
      case CreateAuthorization(Authorization authorization, _) -> authorization(authorization, to);
      case UpdateAuthorization(Authorization authorization, _) -> authorization(authorization, to);
      case DeleteAuthorization(long key) -> to.number("authorizationKey", key);
      case OfferSessionKey _,
          EndSession _,
          InitializeDirectory _,
          ConfigureGroupNames _,
          DirectoryCommand.PageDirectory _ -> {}
    }
  }

  private static void identity(Identity identity, JsonLine to) {
    named(identity.type(), identity.key(), identity.id(), to).text("name", identity.name());
    switch (identity) {
      case User user -> to.text("email", user.email());
      case Group group -> to.text("description", group.description());
      case Role role -> to.text("description", role.description());
      case Tenant tenant -> to.text("description", tenant.description());
      case MappingRule rule ->
          to.text("claimName", rule.claimName()).text("claimValue", rule.claimValue());
    }
  }

  private static void member(long holderKey, Member member, JsonLine to) {
    named(member.holderType(), holderKey, member.holderId(), to)
        .text("entityType", member.memberType().name())
        .text("entityId", member.memberId());
  }

  private static JsonLine named(IdentityType type, long key, String id, JsonLine to) {
    String keyName =
        switch (type) {
          case USER -> "userKey";
          case GROUP -> "groupKey";
          case ROLE -> "roleKey";
          case TENANT -> "tenantKey";
          case MAPPING_RULE -> "mappingRuleKey";
        };
    return to.number(keyName, key == 0 ? -1 : key).text(type.idName(), id);
  }

  private static void authorization(Authorization authorization, JsonLine to) {
    TaskProperty property = authorization.property();
    String byId = authorization.resourceId().equals(Reach.WILDCARD) ? "ANY" : "ID";
    to.number("authorizationKey", authorization.key() == 0 ? -1 : authorization.key())
        .text("ownerType", authorization.ownerType().name())
        .text("ownerId", authorization.ownerId())
        .text("resourceType", authorization.resourceType().name())
        .text("resourceMatcher", property == null ? byId : "PROPERTY")
        .text("resourceId", authorization.resourceId())
        .text("resourcePropertyName", property == null ? "" : property.outwardName())
        .texts("permissionTypes", authorization.permissions().stream().map(Enum::name).toList());
  }
}
