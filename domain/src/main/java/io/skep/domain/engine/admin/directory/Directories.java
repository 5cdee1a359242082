package io.skep.domain.engine.admin.directory;

import io.skep.domain.access.OwnerType;
import io.skep.domain.directory.Authorization;
import io.skep.domain.directory.DirectoryContent;
import io.skep.domain.directory.Identity;
import io.skep.domain.directory.Identity.User;
import io.skep.domain.directory.IdentityType;
import io.skep.domain.directory.Member;
import io.skep.domain.directory.Predefined;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.Turn;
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
import io.skep.domain.engine.admin.directory.DirectoryEvent.AuthorizationChanged;
import io.skep.domain.engine.admin.directory.DirectoryEvent.Change;
import io.skep.domain.engine.admin.directory.DirectoryEvent.IdentityChanged;
import io.skep.domain.engine.admin.savedview.SavedViews;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Handles the commands that change the directory: the users, groups, roles, tenants, mapping
/// rules, memberships and authorizations that partition 1 stores. Predefined entries cannot be
/// changed.
public final class Directories {
  private final Turn turn;
  private final DirectoryTable table;
  private final DirectoryEdit edit;

  private Directories(Turn turn) {
    this.turn = turn;
    table = turn.state().directory();
    edit = new DirectoryEdit(turn);
  }

  public static void process(DirectoryCommand command, Turn turn) {
    new Directories(turn).decide(command);
  }

  private void decide(DirectoryCommand command) {
    switch (command) {
      case CreateIdentity(Identity identity) -> create(identity);
      case UpdateIdentity(Identity identity) -> update(identity);
      case DeleteIdentity(IdentityType type, String id) -> delete(type, id);
      case AddMember(Member member, boolean isExternal) -> add(member, isExternal);
      case RemoveMember(Member member) -> remove(member);
      case CreateAuthorization(Authorization wanted, boolean isExternal) ->
          create(wanted, isExternal);
      case UpdateAuthorization(Authorization wanted, boolean isExternal) ->
          update(wanted, isExternal);
      case DeleteAuthorization(long key) -> delete(key);
      case OfferSessionKey offer -> new SessionRegisters(edit).offer(offer);
      case EndSession end -> new SessionRegisters(edit).end(end);
      case ConfigureGroupNames(boolean isOn) -> GroupNaming.configure(isOn, turn);
      case DirectoryCommand.PageDirectory _ -> {
        if (table.awaitsPaging()) edit.page();
      }
      case InitializeDirectory(DirectoryContent content) ->
          new ConfiguredEntries(edit).make(content);
    }
  }

  /// Deletes the entries that no configuration has listed.
  ///
  /// @return whether there were any
  public static boolean purge(Turn turn) {
    return new ConfiguredEntries(new DirectoryEdit(turn)).deleteOthers();
  }

  /// The error message for an identity that does not exist.
  public static String notFound(IdentityType type, String id) {
    return "Expected a %s with %s '%s', but there is none"
        .formatted(type.noun(), type.idName(), id);
  }

  /// The error message for an authorization that does not exist.
  public static String notFound(long authorizationKey) {
    return "Expected an authorization with key '%d', but there is none".formatted(authorizationKey);
  }

  // ---- identities

  /// Validates a new identity, and returns the error message; `null` if it is valid.
  static @Nullable String problemOfNew(Identity identity, Turn turn) {
    if (identity.type() == IdentityType.TENANT
        && (identity.id().equals(Tenants.ALL)
            ? turn.replays(Replayed.NO_TENANT_RULES)
            : Tenants.isUuid(identity.id()) && turn.replays(Replayed.NO_UUID_TENANTS)))
      return "Expected all brokers to support the tenant '%s', but some run an older version of Skep: try again after the upgrade"
          .formatted(identity.id());
    return identity instanceof User user && user.passwordHash().isEmpty()
        ? "Expected a password for user '%s', but there is none".formatted(user.username())
        : EntryChecks.problemOf(identity);
  }

  private void create(Identity identity) {
    if (edit.refusesInvalid(problemOfNew(identity, turn))) return;
    if (edit.exists(identity.type(), identity.id())) {
      turn.reject(
          Reason.ALREADY_EXISTS,
          "Expected to create %s '%s', but one with this %s already exists"
              .formatted(identity.type().noun(), identity.id(), identity.type().idName()));
    } else if (!edit.refusesGrowth(List.of(identity))) {
      done(identity.withKey(edit.create(identity)));
    }
  }

  private void update(Identity wanted) {
    Identity before = changeable("change", wanted.type(), wanted.id());
    if (before == null || edit.refusesInvalid(EntryChecks.problemOf(wanted))) return;
    Identity after = wanted.withKey(before.key());
    if (after instanceof User user && user.passwordHash().isEmpty())
      after = user.withPasswordHash(((User) before).passwordHash());
    if (edit.refusesGrowth(before, after)) return;
    turn.append(new IdentityChanged(Change.UPDATED, after));
    done(after);
  }

  private void delete(IdentityType type, String id) {
    Identity identity = changeable("delete", type, id);
    if (identity == null || (type == IdentityType.TENANT && refusesInUse(id))) return;
    edit.delete(identity);
    SavedViews.forget(identity, turn);
    done(identity);
  }

  /// Rejects the deletion of a tenant that has processes. Their start events and webhooks would
  /// keep creating instances that no member can see.
  private boolean refusesInUse(String tenantId) {
    if (turn.replays(Replayed.NO_TENANT_RULES)) return false;
    List<String> processIds = turn.state().processes().idsOf(tenantId);
    if (processIds.isEmpty()) return false;
    turn.reject(
        Reason.INVALID_STATE,
        "Expected to delete tenant '%s', but it has deployed processes (%d in total, including '%s'): delete all their versions first"
            .formatted(tenantId, processIds.size(), processIds.getFirst()));
    return true;
  }

  private void done(Identity changed) {
    if (changed.type() != IdentityType.GROUP) {
      edit.done(changed.key());
      return;
    }
    edit.nextVersion();
    GroupNaming.updateAndAnswer(new Answer.Done(changed.key()), turn);
  }

  /// Returns the identity to change, or rejects the command and returns `null`.
  private @Nullable Identity changeable(String verb, IdentityType type, String id) {
    if (Predefined.has(type, id)) {
      turn.reject(
          Reason.INVALID_STATE,
          "Expected to %s %s '%s', but it is predefined: only its members can be changed"
              .formatted(verb, type.noun(), id));
      return null;
    }
    return edit.refusesMissing(type, id) ? null : table.find(type, id);
  }

  // ---- members

  private void add(Member member, boolean isExternal) {
    if (edit.refusesInvalid(EntryChecks.problemOf(member))
        || edit.refusesMissing(member.holderType(), member.holderId())
        || refusesUnknown(member.memberType(), member.memberId(), isExternal)) return;
    if (table.has(member)) {
      turn.reject(
          Reason.ALREADY_EXISTS,
          "Expected to add %s, but it is already a member".formatted(textOf(member, "to")));
    } else if (!edit.refusesGrowth(List.of(member))) {
      edit.add(member);
      edit.done(edit.holderKey(member));
    }
  }

  private void remove(Member member) {
    if (edit.refusesMissing(member.holderType(), member.holderId())) return;
    if (!table.has(member)) {
      turn.reject(
          Reason.NOT_FOUND,
          "Expected to remove %s, but it is not a member".formatted(textOf(member, "from")));
      return;
    }
    edit.remove(member);
    edit.done(edit.holderKey(member));
  }

  private static String textOf(Member member, String preposition) {
    String kind = member.memberType().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    return "%s '%s' %s %s '%s'"
        .formatted(
            kind, member.memberId(), preposition, member.holderType().noun(), member.holderId());
  }

  private boolean refusesUnknown(OwnerType ownerType, String id, boolean isExternal) {
    IdentityType type = IdentityType.of(ownerType);
    return type != null && !isExternal && edit.refusesMissing(type, id);
  }

  // ---- authorizations

  private void create(Authorization wanted, boolean isExternal) {
    if (refuses(wanted.withKey(0), isExternal) || edit.refusesGrowth(List.of(wanted))) return;
    edit.done(edit.create(wanted));
  }

  private void update(Authorization wanted, boolean isExternal) {
    Authorization before = changeable("change", wanted.key());
    if (before == null
        || refuses(wanted, isExternal || before.isOwnedBy(wanted.ownerType(), wanted.ownerId()))
        || edit.refusesGrowth(before, wanted)) return;
    turn.append(new AuthorizationChanged(Change.UPDATED, wanted));
    edit.done(wanted.key());
  }

  private void delete(long key) {
    Authorization authorization = changeable("delete", key);
    if (authorization == null) return;
    edit.delete(authorization);
    edit.done(key);
  }

  private boolean refuses(Authorization wanted, boolean isExternal) {
    if (edit.refusesInvalid(EntryChecks.problemOf(wanted))
        || refusesUnknown(wanted.ownerType(), wanted.ownerId(), isExternal)) return true;
    if (wanted.ownerType() == OwnerType.ROLE
        && Predefined.has(IdentityType.ROLE, wanted.ownerId())) {
      turn.reject(
          Reason.INVALID_STATE,
          "Expected to grant permissions to role '%s', but it is predefined: create a role of your own"
              .formatted(wanted.ownerId()));
      return true;
    }
    long same = table.keyOfSame(wanted);
    if (same == 0 || same == wanted.key()) return false;
    turn.reject(
        Reason.ALREADY_EXISTS,
        "Expected a unique authorization, but an identical one already exists with key '%d'"
            .formatted(same));
    return true;
  }

  /// Returns the authorization to change, or rejects the command and returns `null`.
  private @Nullable Authorization changeable(String verb, long key) {
    Authorization authorization = table.authorization(key);
    if (authorization != null) return authorization;
    Authorization predefined = Predefined.authorization(key);
    if (predefined == null) {
      turn.reject(Reason.NOT_FOUND, notFound(key));
    } else {
      turn.reject(
          Reason.INVALID_STATE,
          "Expected to %s authorization '%d', but it is part of the predefined role '%s'"
              .formatted(verb, key, predefined.ownerId()));
    }
    return null;
  }
}
