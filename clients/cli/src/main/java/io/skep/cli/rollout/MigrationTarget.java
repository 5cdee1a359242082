package io.skep.cli.rollout;

import java.util.function.IntPredicate;

/// The version of a process that is the default after a promotion or rollback.
///
/// @param key its process definition key
/// @param leaves whether the instances of a version number have a reason to migrate to it
/// @param isMember whether the command is about a release, so that messages must name the process
record MigrationTarget(
    ProcessName process, int version, String key, IntPredicate leaves, boolean isMember) {

  /// The same target for the instances that are already in it.
  MigrationTarget itself() {
    return new MigrationTarget(process, version, key, each -> each == version, isMember);
  }

  /// The target of a command for one process.
  static MigrationTarget of(ProcessName process, Direction direction, int version, String key) {
    return new MigrationTarget(
        process, version, key, each -> direction.leaves(each, version), false);
  }
}
