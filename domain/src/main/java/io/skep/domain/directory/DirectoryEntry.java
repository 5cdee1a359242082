package io.skep.domain.directory;

/// An identity, a membership or an authorization. [EntryOrder#BY_ID] decides whether two are
/// versions of the same entry.
public sealed interface DirectoryEntry permits Identity, Member, Authorization {}
