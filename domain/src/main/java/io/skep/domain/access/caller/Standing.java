package io.skep.domain.access.caller;

import io.skep.domain.directory.Directory;
import io.skep.domain.directory.Memberships;
import java.util.List;

/// A caller's effective rights, with the memberships that explain them. [EffectiveRights] computes
/// it.
///
/// @param directory the version from which the rights were computed
/// @param displayName, email empty if unknown
/// @param notes further explanations of the rights, as sentences
public record Standing(
    Caller caller,
    Directory directory,
    Memberships memberships,
    String displayName,
    String email,
    List<String> notes) {}
