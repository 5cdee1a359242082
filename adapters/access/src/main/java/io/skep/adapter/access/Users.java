package io.skep.adapter.access;

import io.skep.domain.access.Grants;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Principal;
import io.skep.domain.access.caller.Role;
import io.skep.domain.directory.Directory;
import io.skep.domain.directory.Identity;
import io.skep.port.in.directory.DirectoryCopy;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// The users with passwords: those of the file, and behind them those of the directory.
final class Users {
  private static final int MAX_PARSED = 10_000;

  private final @Nullable UserFile file;
  private final DirectoryCopy copy;
  private final boolean hasDirectoryUsers;

  /// Of each user of the directory.
  private final Set<Role> roles;

  private volatile Parsed parsed = new Parsed(Directory.INITIAL, new ConcurrentHashMap<>());

  /// The users of one directory that were asked for. Clients send their password with each call.
  private record Parsed(Directory directory, Map<String, User> users) {}

  Users(AccessSettings settings, DirectoryCopy copy) {
    this.copy = copy;
    file = settings.users() == null ? null : new UserFile(settings.users());
    hasDirectoryUsers = settings.hasDirectoryUsers();
    roles = settings.hasAuthorizations() ? Set.of() : Set.of(Role.ADMINISTER);
  }

  /// Runs a listener when the file has other users than before.
  void watchFile(Runnable listener) {
    if (file != null) file.watch(listener);
  }

  /// Whether [#lastSeen] is as good as [#find].
  boolean isFresh() {
    return file == null || file.isFresh();
  }

  /// May wait for the file. `null` if there is no such user.
  @Nullable User find(String name) {
    User user = file == null ? null : file.find(name);
    return user == null ? ofDirectory(copy.current(), name) : user;
  }

  /// As [#find], without waiting for the file.
  @Nullable User lastSeen(String name) {
    return lastSeen(copy.current(), name);
  }

  @Nullable User lastSeen(@Nullable Directory directory, String name) {
    User user = file == null ? null : file.lastSeen(name);
    return user == null ? ofDirectory(directory, name) : user;
  }

  /// Whether a user who is not found may still exist, because the directory is not loaded yet.
  boolean isIncomplete() {
    return hasDirectoryUsers && copy.mayBeNeeded() && copy.current() == null;
  }

  /// May wait for the file. Empty if there is none.
  List<Caller> ofFile() {
    return file == null ? List.of() : file.all();
  }

  boolean isOfFile(String name) {
    return file != null && file.lastSeen(name) != null;
  }

  private @Nullable User ofDirectory(@Nullable Directory directory, String name) {
    if (!hasDirectoryUsers || directory == null) return null;
    Parsed known = parsed;
    if (!known.directory().equals(directory) || known.users().size() >= MAX_PARSED) {
      known = new Parsed(directory, new ConcurrentHashMap<>());
      parsed = known;
    }
    User user = known.users().get(name);
    if (user != null) return user;
    user = parse(directory.user(name));
    if (user != null) known.users().put(name, user);
    return user;
  }

  private @Nullable User parse(Identity.@Nullable User user) {
    if (user == null) return null;
    String name = user.username();
    PasswordHash hash;
    try {
      hash = PasswordHash.parse(user.passwordHash());
    } catch (IllegalArgumentException _) {
      // Of a kind that only a newer version knows.
      return null;
    }
    var principal = Principal.withPassword(name, hash.stamp());
    return new User(
        new Caller(name, roles, Caller.NO_TENANTS, false, Grants.NONE, principal), hash);
  }
}
