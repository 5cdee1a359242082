package io.skep.domain.engine.admin.directory;

import io.skep.domain.cluster.Destination;
import io.skep.domain.cluster.Routing;
import io.skep.domain.directory.Authorization;
import io.skep.domain.directory.DirectoryContent;
import io.skep.domain.directory.Identity;
import io.skep.domain.directory.IdentityType;
import io.skep.domain.directory.Member;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.admin.audit.DirectoryActs;
import org.jspecify.annotations.Nullable;

/// Commands that change the directory, which holds the cluster's identity data. The sender must
/// already have checked its caller's permission.
///
/// Each command is answered with [io.skep.domain.engine.Answer.Done] and the key of its target. A
/// change of a predefined entry is rejected with `INVALID_STATE`, and an exceeded limit with
/// `EXCEEDED_BATCH_RECORD_SIZE`.
public sealed interface DirectoryCommand extends Command {
  /// The partition that keeps the directory.
  int PARTITION = Routing.DEPLOYMENT_PARTITION;

  private static CommandKind kind(@Nullable String valueType, @Nullable String intent) {
    return kind(valueType, intent, Adds.NOTHING);
  }

  /// These commands are exempt from backpressure, because a permission must always be revocable.
  /// Only new entries wait while the heap is full.
  private static CommandKind kind(@Nullable String valueType, @Nullable String intent, Adds adds) {
    return CommandKind.<DirectoryCommand>to(
            valueType, intent, _ -> new Destination.Fixed(PARTITION))
        .roleOnly()
        .audited(DirectoryActs::of)
        .runsWhileSuspended()
        .size(adds, _ -> 0)
        .endingWork()
        .byPeople();
  }

  /// The kind of commands that gateways send on their own, and that have no record.
  private static CommandKind ofGateways() {
    return CommandKind.to(null, null, _ -> new Destination.Fixed(PARTITION))
        .roleOnly()
        .notAudited()
        .runsWhileSuspended()
        .sizeNotCounted()
        .endingWork();
  }

  /// Creates a user, a group, a role, a tenant or a mapping rule.
  record CreateIdentity(Identity identity) implements DirectoryCommand {
    @Override
    public CommandKind kind() {
      return DirectoryCommand.kind(identity.type().name(), "CREATE", Adds.IDENTITY_DATA);
    }
  }

  /// Replaces the identity with the same ID. A user without a password hash keeps the current hash.
  record UpdateIdentity(Identity identity) implements DirectoryCommand {
    @Override
    public CommandKind kind() {
      return DirectoryCommand.kind(identity.type().name(), "UPDATE");
    }
  }

  /// Deletes an identity with its members, its memberships and the authorizations that it owns.
  record DeleteIdentity(IdentityType type, String id) implements DirectoryCommand {
    @Override
    public CommandKind kind() {
      return DirectoryCommand.kind(type.name(), "DELETE");
    }
  }

  /// Adds a member to a group, a role or a tenant.
  ///
  /// @param isExternal whether the member need not be in the directory, because a users file or an
  ///   identity provider defines it. A client never needs to be in the directory
  record AddMember(Member member, boolean isExternal) implements DirectoryCommand {
    @Override
    public CommandKind kind() {
      return DirectoryCommand.kind(member.holderType().name(), "ADD_ENTITY", Adds.IDENTITY_DATA);
    }
  }

  /// Removes a member from a group, a role or a tenant.
  record RemoveMember(Member member) implements DirectoryCommand {
    @Override
    public CommandKind kind() {
      return DirectoryCommand.kind(member.holderType().name(), "REMOVE_ENTITY");
    }
  }

  /// Creates an authorization.
  ///
  /// @param isExternal as in [AddMember], but for the owner
  record CreateAuthorization(Authorization authorization, boolean isExternal)
      implements DirectoryCommand {
    @Override
    public CommandKind kind() {
      return DirectoryCommand.kind("AUTHORIZATION", "CREATE", Adds.IDENTITY_DATA);
    }
  }

  /// Replaces the authorization with the same key.
  ///
  /// @param isExternal as in [AddMember], but for the owner
  record UpdateAuthorization(Authorization authorization, boolean isExternal)
      implements DirectoryCommand {
    @Override
    public CommandKind kind() {
      return DirectoryCommand.kind("AUTHORIZATION", "UPDATE");
    }
  }

  /// Deletes an authorization.
  record DeleteAuthorization(long authorizationKey) implements DirectoryCommand {
    @Override
    public CommandKind kind() {
      return DirectoryCommand.kind("AUTHORIZATION", "DELETE");
    }
  }

  /// Installs a new key for sealing sessions, unless another gateway has done so first. The
  /// previous key is kept, and older keys are dropped.
  ///
  /// @param replacedId the ID of the newest key that the sender knows; empty if it knows none
  record OfferSessionKey(String id, String secret, String replacedId) implements DirectoryCommand {
    @Override
    public CommandKind kind() {
      return ofGateways();
    }

    @Override
    public String toString() {
      return "OfferSessionKey " + id;
    }
  }

  /// Records a sign-out. May be repeated.
  ///
  /// @param untilMs when the sign-out may be forgotten, epoch milliseconds
  record EndSession(String sessionId, long untilMs) implements DirectoryCommand {
    @Override
    public CommandKind kind() {
      return ofGateways();
    }
  }

  /// Atomically creates the entries that a configuration lists. Any member may repeat it.
  ///
  /// An identity is created if its ID does not exist. A membership or an authorization is created
  /// when it is first listed, and later only together with its holder, member or owner. A restart
  /// therefore does not restore access that an administrator has revoked. Referenced users and
  /// groups need not be in the directory.
  ///
  /// @param content entries whose keys are 0
  record InitializeDirectory(DirectoryContent content) implements DirectoryCommand {
    @Override
    public CommandKind kind() {
      return DirectoryCommand.kind(null, null);
    }
  }

  /// Turns the resolution of candidate groups by name on or off, and distributes the names. The
  /// leader of partition 1 sends it if [GroupNaming#isOutdated].
  record ConfigureGroupNames(boolean isOn) implements DirectoryCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Moves entries that an earlier release has stored from the state's head into pages. The leader
  /// of partition 1 sends it if [DirectoryTable#awaitsPaging].
  record PageDirectory() implements DirectoryCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
