package io.skep.domain.engine.admin.audit;

import static java.util.stream.Collectors.joining;

import io.skep.domain.access.PermissionType;
import io.skep.domain.directory.Authorization;
import io.skep.domain.directory.Identity;
import io.skep.domain.directory.Member;
import io.skep.domain.engine.admin.directory.DirectoryCommand;
import io.skep.domain.engine.admin.directory.DirectoryCommand.AddMember;
import io.skep.domain.engine.admin.directory.DirectoryCommand.CreateAuthorization;
import io.skep.domain.engine.admin.directory.DirectoryCommand.CreateIdentity;
import io.skep.domain.engine.admin.directory.DirectoryCommand.DeleteAuthorization;
import io.skep.domain.engine.admin.directory.DirectoryCommand.DeleteIdentity;
import io.skep.domain.engine.admin.directory.DirectoryCommand.RemoveMember;
import io.skep.domain.engine.admin.directory.DirectoryCommand.UpdateAuthorization;
import io.skep.domain.engine.admin.directory.DirectoryCommand.UpdateIdentity;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.domain.engine.kernel.audit.Subject;
import io.skep.domain.engine.kernel.audit.Verb;
import org.jspecify.annotations.Nullable;

/// Translates commands that change identity data into audit log actions.
public final class DirectoryActs {
  private DirectoryActs() {}

  /// Returns the command's action; `null` for an internal command, which no caller requests.
  public static @Nullable Act of(DirectoryCommand command) {
    return switch (command) {
      case CreateIdentity c -> of(Verb.CREATE, c.identity());
      case UpdateIdentity c -> of(Verb.UPDATE, c.identity());
      case DeleteIdentity c -> Act.on(subject(c.type()), Verb.DELETE, c.id());
      case AddMember c -> of(Verb.ASSIGN, c.member());
      case RemoveMember c -> of(Verb.UNASSIGN, c.member());
      case CreateAuthorization c -> of(Verb.CREATE, c.authorization());
      case UpdateAuthorization c -> of(Verb.UPDATE, c.authorization());
      case DeleteAuthorization c ->
          Act.on(Subject.AUTHORIZATION, Verb.DELETE, c.authorizationKey());
      case DirectoryCommand.OfferSessionKey _,
          DirectoryCommand.EndSession _,
          DirectoryCommand.ConfigureGroupNames _,
          DirectoryCommand.PageDirectory _,
          DirectoryCommand.InitializeDirectory _ ->
          null;
    };
  }

  static Act of(Verb verb, Authorization given) {
    String permissions =
        given.permissions().stream().map(PermissionType::name).collect(joining(", "));
    Object resource = given.property() == null ? given.resourceId() : given.property();
    return Act.on(Subject.AUTHORIZATION, verb, given.key())
        .related(subject(given.ownerType()), given.ownerId())
        .described("%s %s: %s".formatted(given.resourceType(), resource, permissions));
  }

  private static Act of(Verb verb, Identity identity) {
    boolean isNewPassword =
        verb == Verb.UPDATE
            && identity instanceof Identity.User user
            && !user.passwordHash().isEmpty();
    return Act.on(subject(identity.type()), verb, identity.id())
        .described(isNewPassword ? (identity.name() + " (new password)").strip() : identity.name());
  }

  private static Act of(Verb verb, Member member) {
    return Act.on(subject(member.holderType()), verb, member.holderId())
        .related(subject(member.memberType()), member.memberId());
  }

  /// Each identity type and owner type has a [Subject] with the same name.
  private static Subject subject(Enum<?> type) {
    return Subject.valueOf(type.name());
  }
}
