package io.skep.domain.engine.admin.directory;

import io.skep.domain.directory.Authorization;
import io.skep.domain.directory.Identity;
import io.skep.domain.directory.Member;
import io.skep.domain.directory.SessionRegister;
import io.skep.domain.engine.Event;
import java.util.List;

/// Events that change the directory. User events contain the password hash, which must not be
/// shown.
public sealed interface DirectoryEvent extends Event {
  /// The type of change to an identity or an authorization. The names are the records' intents.
  enum Change {
    CREATED,
    UPDATED,
    DELETED
  }

  /// An identity was created, replaced or deleted.
  ///
  /// @param identity as it is now, or as it was before its deletion
  record IdentityChanged(Change change, Identity identity) implements DirectoryEvent {
    @Override
    public long key() {
      return identity.key() == 0 ? -1 : identity.key();
    }
  }

  /// An authorization was created, replaced or deleted.
  ///
  /// @param authorization as it is now, or as it was before its deletion
  record AuthorizationChanged(Change change, Authorization authorization)
      implements DirectoryEvent {
    @Override
    public long key() {
      return authorization.key();
    }
  }

  /// A member was added to a group, a role or a tenant.
  ///
  /// @param key the key of the group, role or tenant; -1 if it is predefined
  record MemberAdded(long key, Member member) implements DirectoryEvent {}

  /// A member was removed from a group, a role or a tenant.
  ///
  /// @param key the key of the group, role or tenant; -1 if it is predefined
  record MemberRemoved(long key, Member member) implements DirectoryEvent {}

  /// A configuration has listed entries for the first time.
  ///
  /// @param marks see [Entries#mark]
  record EntriesConfigured(List<Long> marks) implements DirectoryEvent {
    @Override
    public long key() {
      return -1;
    }
  }

  /// A session key or a sign-out was added.
  ///
  /// @param register the new register, whose keys must not be shown
  record SessionRegisterChanged(SessionRegister register) implements DirectoryEvent {
    @Override
    public long key() {
      return -1;
    }
  }

  /// The entries are stored in pages from now on.
  record DirectoryPaged() implements DirectoryEvent {
    @Override
    public long key() {
      return -1;
    }
  }

  /// The directory has a new version. This follows the events of a command that has changed it.
  ///
  /// @param version see [io.skep.domain.directory.Directory#version]
  record DirectoryVersioned(long version) implements DirectoryEvent {
    @Override
    public long key() {
      return -1;
    }
  }
}
