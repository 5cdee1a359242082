package io.skep.domain.directory;

/// What one command has changed, or one page of a directory that is being loaded.
///
/// @param removed applied first. An identity stands also for its [Directory#dependentsOf], which
///   are not listed
/// @param added new entries, and new versions of existing ones
public record DirectoryDelta(DirectoryContent removed, DirectoryContent added) {}
