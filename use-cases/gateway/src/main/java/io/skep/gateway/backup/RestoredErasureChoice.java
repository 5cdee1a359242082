package io.skep.gateway.backup;

import io.skep.port.out.backup.BackupSource.Erasure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Which of the erasures in the store a restore applies again.
///
/// @param skipped by this request
/// @param skippedBefore by the restore of the cluster or of an ancestor
/// @param foreign made by a test copy or an unrelated cluster
public record RestoredErasureChoice(
    List<Erasure> applied,
    List<Erasure> skipped,
    List<Erasure> skippedBefore,
    List<Erasure> foreign) {

  /// Sorts the erasures.
  ///
  /// @param all the readable ones in the store
  /// @throws IOException if the store fails
  /// @throws IllegalArgumentException if the request skips an erasure that is not among them
  public static RestoredErasureChoice of(
      List<Erasure> all, RestoreRequest request, StoredCluster cluster, Lineages lineages)
      throws IOException {
    for (String name : request.skippedErasures())
      if (all.stream().noneMatch(erasure -> erasure.name().equals(name)))
        throw new IllegalArgumentException(
            "Expected the erasure '%s' in the backup store, but there is none. List them with 'skep backup list-erasures'"
                .formatted(name));
    var choice =
        new RestoredErasureChoice(
            new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    for (Erasure erasure : all) {
      if (lineages.hasSkipped(erasure, cluster)) choice.skippedBefore.add(erasure);
      else if (!lineages.concerns(erasure, cluster)) choice.foreign.add(erasure);
      else if (request.skippedErasures().contains(erasure.name())) choice.skipped.add(erasure);
      else choice.applied.add(erasure);
    }
    return choice;
  }

  /// The names of all that are not applied.
  public List<String> omittedNames() {
    return List.of(skipped, skippedBefore, foreign).stream()
        .flatMap(List::stream)
        .map(Erasure::name)
        .toList();
  }
}
