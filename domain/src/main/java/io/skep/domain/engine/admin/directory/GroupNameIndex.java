package io.skep.domain.engine.admin.directory;

import io.skep.domain.directory.Directory;
import io.skep.domain.directory.Identity.Group;
import io.skep.domain.directory.IdentityType;
import java.util.Collection;
import java.util.Comparator;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Tracks the groups that can be referenced by name: those whose name is neither another group's
/// name nor any group's ID. A name that two groups share resolves to neither, so that no task goes
/// to the wrong people.
final class GroupNameIndex {
  private final TreeSet<Group> byName =
      new TreeSet<>(Comparator.comparing(Group::name).thenComparingLong(Group::key));
  private final TreeSet<Group> unambiguous = new TreeSet<>(Comparator.comparingLong(Group::key));

  Collection<Group> oldestFirst() {
    return unambiguous;
  }

  /// Updates the index after a group was created, changed or deleted.
  ///
  /// @param directory the directory after the change
  void changed(@Nullable Group before, @Nullable Group after, Directory directory) {
    if (before != null) {
      byName.remove(before);
      unambiguous.remove(before);
      review(before.name(), directory);
      review(before.id(), directory);
    }
    if (after != null) {
      byName.add(after);
      review(after.name(), directory);
      review(after.id(), directory);
    }
  }

  /// Groups change one at a time, so only the first two groups with a name can be affected.
  private void review(String name, Directory directory) {
    Group first = byName.ceiling(new Group(Long.MIN_VALUE, "", name, ""));
    if (first == null || !first.name().equals(name)) return;
    Group second = byName.higher(first);
    boolean isShared = second != null && second.name().equals(name);
    if (isShared) unambiguous.remove(second);
    if (isShared || directory.find(IdentityType.GROUP, name) != null) unambiguous.remove(first);
    else unambiguous.add(first);
  }
}
