package io.skep.domain.directory;

import java.util.ArrayList;
import java.util.List;

/// The entries of a directory in the form that is stored and sent, without the [Predefined] ones.
public record DirectoryContent(
    List<Identity> identities,
    List<Member> members,
    List<Authorization> authorizations,
    SessionRegister sessions) {
  public static final DirectoryContent EMPTY =
      new DirectoryContent(List.of(), List.of(), List.of());

  public DirectoryContent {
    identities = List.copyOf(identities);
    members = List.copyOf(members);
    authorizations = List.copyOf(authorizations);
  }

  /// Without sessions.
  public DirectoryContent(
      List<Identity> identities, List<Member> members, List<Authorization> authorizations) {
    this(identities, members, authorizations, SessionRegister.EMPTY);
  }

  /// Sorts entries by their kind.
  public static DirectoryContent of(List<DirectoryEntry> entries, SessionRegister sessions) {
    var identities = new ArrayList<Identity>();
    var members = new ArrayList<Member>();
    var authorizations = new ArrayList<Authorization>();
    for (DirectoryEntry entry : entries) {
      switch (entry) {
        case Identity identity -> identities.add(identity);
        case Member member -> members.add(member);
        case Authorization authorization -> authorizations.add(authorization);
      }
    }
    return new DirectoryContent(identities, members, authorizations, sessions);
  }

  /// Identities, members and authorizations in one new list.
  public List<DirectoryEntry> entries() {
    var all = new ArrayList<DirectoryEntry>(size());
    all.addAll(identities);
    all.addAll(members);
    all.addAll(authorizations);
    return all;
  }

  /// How many entries there are in all, without those of sessions.
  public int size() {
    return identities.size() + members.size() + authorizations.size();
  }
}
