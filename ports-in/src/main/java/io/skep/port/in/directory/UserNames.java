package io.skep.port.in.directory;

import io.skep.domain.access.caller.Caller;
import io.skep.port.in.TenantScope;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;

/// The display names of stored users, for callers who need not be allowed to read the directory. It
/// knows only the users who share a tenant with the caller. Does not block.
public interface UserNames {
  /// The maximum number of users that [#find] returns.
  int MAX_FOUND = 50;

  /// Returns the display names of those of the users that have one, by username. Pass only users
  /// that appear in what the caller reads, so that the caller cannot probe which users exist.
  SortedMap<String, String> of(Caller caller, TenantScope scope, Collection<String> usernames);

  /// Finds the users whose username or display name contains a text, ignoring case. A user whose
  /// username is the text comes first. It is for callers who may assign tasks.
  Found find(Caller caller, TenantScope scope, String text);

  /// A user with the name that people know.
  ///
  /// @param name empty if the user has none
  record Named(String username, String name) {}

  /// The first users that match a text.
  ///
  /// @param hasMore whether a longer text may find other users
  record Found(List<Named> users, boolean hasMore) {}
}
