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
import io.skep.domain.engine.Feature;
import io.skep.domain.engine.admin.audit.DirectoryActs;
import org.jspecify.annotations.Nullable;

/// Commands that change the directory. Whoever sends one has checked its caller's permission.
///
/// Each is answered with [io.skep.domain.engine.Answer.Done] and the key of what it is about. What
/// is predefined is rejected with `INVALID_STATE`, a limit that is reached with
/// `EXCEEDED_BATCH_RECORD_SIZE`.
public sealed interface DirectoryCommand extends Command {
  /// The partition that keeps the directory.
  int PARTITION = Routing.DEPLOYMENT_PARTITION;

  private static CommandKind kind(@Nullable String valueType, @Nullable String intent) {
    return kind(valueType, intent, Adds.NOTHING);
  }

  /// They are taken under any load: a permission has to be revocable at all times. Only new entries
  /// wait while the heap is full.
  private static CommandKind kind(@Nullable String valueType, @Nullable String intent, Adds adds) {
    return CommandKind.<DirectoryCommand>to(
            valueType, intent, _ -> new Destination.Fixed(PARTITION))
        .roleOnly()
        .audited(DirectoryActs::of)
        .runsWhileSuspended()
        .size(adds, _ -> 0)
        .endingWork()
        .byPeople()
        .needing(Feature.DIRECTORY);
  }

  /// Of what gateways send by themselves, and has no record.
  private static CommandKind ofGateways() {
    return CommandKind.to(null, null, _ -> new Destination.Fixed(PARTITION))
        .roleOnly()
        .notAudited()
        .runsWhileSuspended()
        .sizeNotCounted()
        .endingWork()
        .needing(Feature.DIRECTORY);
  }

  /// Creates a user, a group, a role, a tenant or a mapping rule.
  record CreateIdentity(Identity identity) implements DirectoryCommand {
    @Override
    public CommandKind kind() {
      return DirectoryCommand.kind(identity.type().name(), "CREATE", Adds.IDENTITY_DATA);
    }
  }

  /// Replaces the one with the same id. A user without a password hash keeps the former one.
  record UpdateIdentity(Identity identity) implements DirectoryCommand {
    @Override
    public CommandKind kind() {
      return DirectoryCommand.kind(identity.type().name(), "UPDATE");
    }
  }

  /// Deletes one with its members, its memberships and the authorizations that it owns.
  record DeleteIdentity(IdentityType type, String id) implements DirectoryCommand {
    @Override
    public CommandKind kind() {
      return DirectoryCommand.kind(type.name(), "DELETE");
    }
  }

  /// Adds a member to a group, a role or a tenant.
  ///
  /// @param isExternal whether the member need not be in the directory, because a users file or an
  ///   identity provider keeps it. Clients never need to
  record AddMember(Member member, boolean isExternal) implements DirectoryCommand {
    @Override
    public CommandKind kind() {
      return DirectoryCommand.kind(member.holderType().name(), "ADD_ENTITY", Adds.IDENTITY_DATA);
    }
  }

  /// Takes a member out of a group, a role or a tenant.
  record RemoveMember(Member member) implements DirectoryCommand {
    @Override
    public CommandKind kind() {
      return DirectoryCommand.kind(member.holderType().name(), "REMOVE_ENTITY");
    }
  }

  /// Creates an authorization.
  ///
  /// @param isExternal as in [AddMember], of the owner
  record CreateAuthorization(Authorization authorization, boolean isExternal)
      implements DirectoryCommand {
    @Override
    public CommandKind kind() {
      return DirectoryCommand.kind("AUTHORIZATION", "CREATE", Adds.IDENTITY_DATA);
    }
  }

  /// Replaces the authorization with the same key.
  ///
  /// @param isExternal as in [AddMember], of the owner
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

  /// Makes a key the one that seals sessions, unless another gateway was first. The one before it
  /// is kept, and older ones go.
  ///
  /// @param replacedId of the newest key that the sender knows; empty if it knows none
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

  /// Notes a sign-out. May be repeated.
  ///
  /// @param untilMs epoch milliseconds from which it may be forgotten
  record EndSession(String sessionId, long untilMs) implements DirectoryCommand {
    @Override
    public CommandKind kind() {
      return ofGateways();
    }
  }

  /// Makes what a configuration lists, all of it or nothing. May be repeated, by any member.
  ///
  /// An identity is made if its id is not there. A member or an authorization is made the first
  /// time that it is listed, and again only together with its holder, member or owner: so a restart
  /// does not give back what somebody has taken away. Users and groups that are named need not be
  /// in the directory.
  ///
  /// @param content with keys of 0
  record InitializeDirectory(DirectoryContent content) implements DirectoryCommand {
    @Override
    public CommandKind kind() {
      return DirectoryCommand.kind(null, null);
    }
  }

  /// Turns the resolution of candidate groups by name on or off, and distributes the names. From
  /// the leader of partition 1, if [GroupNaming#isOutdated].
  record ConfigureGroupNames(boolean isOn) implements DirectoryCommand {
    private static final CommandKind KIND =
        CommandKind.ofMembers().endingWork().needing(Feature.CANDIDATE_GROUP_NAMES);

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Moves entries that an earlier release has stored from the state's head into pages. From the
  /// leader of partition 1, if [DirectoryTable#awaitsPaging].
  record PageDirectory() implements DirectoryCommand {
    private static final CommandKind KIND =
        CommandKind.ofMembers().endingWork().needing(Feature.PAGED_DIRECTORY);

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
