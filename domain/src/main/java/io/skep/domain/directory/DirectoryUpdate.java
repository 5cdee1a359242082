package io.skep.domain.directory;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// One response of bounded size to a node that follows the directory.
///
/// A node that loads the directory gets the changes since its previous page before each further
/// page. What it has so far is therefore always a part of one version, and the leader need not keep
/// that version.
///
/// @param version of the copy once the deltas are applied
/// @param startsOver whether the deltas apply to [Directory#INITIAL], because the leader does not
///   know the changes since the node's version
/// @param loadedUpTo the last entry that was loaded; `null` if none is missing
/// @param isLatest whether `version` is the leader's own
/// @param heapBytes the [EntrySize] of the leader's whole directory
public record DirectoryUpdate(
    long version,
    boolean startsOver,
    List<DirectoryDelta> deltas,
    @Nullable DirectoryCursor loadedUpTo,
    boolean isLatest,
    long heapBytes) {

  /// Whether the copy then equals the leader's directory. Otherwise the node asks again.
  public boolean isComplete() {
    return isLatest && loadedUpTo == null;
  }

  /// Applies the update.
  ///
  /// @param asked the copy whose version was sent in the request
  /// @param former a copy whose entries are reused where they are equal, so that loading the
  ///   directory again does not take its heap twice
  /// @return `asked` itself if nothing has changed
  public Directory applyTo(Directory asked, Directory former) {
    Directory copy = startsOver ? Directory.INITIAL : asked;
    for (DirectoryDelta delta : deltas) {
      List<DirectoryEntry> removed = delta.removed().entries();
      for (DirectoryEntry entry : removed)
        if (entry instanceof Identity identity) copy = copy.without(copy.dependentsOf(identity));
      copy =
          copy.without(removed)
              .with(delta.added().entries().stream().map(former::shared).toList())
              .with(copy.sessions().changed(delta.removed().sessions(), delta.added().sessions()));
    }
    return copy.at(version);
  }
}
