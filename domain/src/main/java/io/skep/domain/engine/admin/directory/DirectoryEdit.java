package io.skep.domain.engine.admin.directory;

import io.skep.domain.directory.Authorization;
import io.skep.domain.directory.Identity;
import io.skep.domain.directory.IdentityType;
import io.skep.domain.directory.Member;
import io.skep.domain.directory.Predefined;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.admin.directory.DirectoryEvent.AuthorizationChanged;
import io.skep.domain.engine.admin.directory.DirectoryEvent.Change;
import io.skep.domain.engine.admin.directory.DirectoryEvent.DirectoryVersioned;
import io.skep.domain.engine.admin.directory.DirectoryEvent.IdentityChanged;
import io.skep.domain.engine.admin.directory.DirectoryEvent.MemberAdded;
import io.skep.domain.engine.admin.directory.DirectoryEvent.MemberRemoved;
import org.jspecify.annotations.Nullable;

/// The steps that commands of the directory share, within one turn. A method whose name begins with
/// `refuses` has rejected the command if it returns `true`.
record DirectoryEdit(Turn turn) {
  DirectoryTable table() {
    return turn.state().directory();
  }

  boolean exists(IdentityType type, String id) {
    return table().find(type, id) != null || Predefined.has(type, id);
  }

  /// @param problem `null` if there is none
  boolean refusesInvalid(@Nullable String problem) {
    if (problem != null) turn.reject(Reason.INVALID_ARGUMENT, problem);
    return problem != null;
  }

  boolean refusesMissing(IdentityType type, String id) {
    if (exists(type, id)) return false;
    turn.reject(Reason.NOT_FOUND, Directories.notFound(type, id));
    return true;
  }

  /// What does not grow is always taken.
  boolean refusesGrowth(int entries, long bytes) {
    String excess;
    if (entries > 0 && table().count() + entries > DirectoryLimits.MAX_ENTRIES) {
      excess =
          "at most %d users, groups, roles, mapping rules, tenants, members and authorizations"
              .formatted(DirectoryLimits.MAX_ENTRIES);
    } else if (bytes > 0 && table().bytes() + bytes > DirectoryLimits.MAX_BYTES) {
      excess = "at most %d bytes".formatted(DirectoryLimits.MAX_BYTES);
    } else {
      return false;
    }
    turn.reject(
        Reason.EXCEEDED_BATCH_RECORD_SIZE,
        "Expected the directory to have %s, but it would have more: delete some entries, or grant permissions to groups instead of each user"
            .formatted(excess));
    return true;
  }

  /// Gives its key.
  long create(Identity identity) {
    long key = turn.nextKey();
    turn.append(new IdentityChanged(Change.CREATED, identity.withKey(key)));
    return key;
  }

  /// Gives its key.
  long create(Authorization authorization) {
    long key = turn.nextKey();
    turn.append(new AuthorizationChanged(Change.CREATED, authorization.withKey(key)));
    return key;
  }

  void add(Member member) {
    turn.append(new MemberAdded(holderKey(member), member));
  }

  void remove(Member member) {
    turn.append(new MemberRemoved(holderKey(member), member));
  }

  /// -1 for a predefined holder.
  long holderKey(Member member) {
    Identity holder = table().find(member.holderType(), member.holderId());
    return holder == null ? -1 : holder.key();
  }

  /// With all that hangs on it, so that another one with its id inherits nothing.
  void delete(Identity identity) {
    table().membersWith(identity).forEach(this::remove);
    table().authorizationsOf(identity).forEach(this::delete);
    turn.append(new IdentityChanged(Change.DELETED, identity));
  }

  void delete(Authorization authorization) {
    turn.append(new AuthorizationChanged(Change.DELETED, authorization));
  }

  /// Gives the directory its next version. The time and the position set it apart from what
  /// followed the same version before a restore, or in another cluster.
  void nextVersion() {
    long next = mix(mix(mix(table().version()) + turn.machineMs()) + turn.position());
    turn.append(new DirectoryVersioned(next == 0 ? 1 : next));
  }

  /// Ends a command that has changed something.
  void done(long key) {
    nextVersion();
    turn.answer(new Answer.Done(key));
  }

  /// The finalizer of SplitMix64.
  private static long mix(long value) {
    long mixed = (value ^ value >>> 30) * 0xbf58476d1ce4e5b9L;
    mixed = (mixed ^ mixed >>> 27) * 0x94d049bb133111ebL;
    return mixed ^ mixed >>> 31;
  }
}
