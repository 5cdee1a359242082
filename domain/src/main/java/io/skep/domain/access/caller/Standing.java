package io.skep.domain.access.caller;

import io.skep.domain.directory.Directory;
import io.skep.domain.directory.Memberships;
import java.util.List;

/// What somebody may, and how that comes about.
///
/// @param directory by which this is so
/// @param displayName, email empty if they are not known
/// @param notes what else somebody should know who asks why, in sentences
public record Standing(
    Caller caller,
    Directory directory,
    Memberships memberships,
    String displayName,
    String email,
    List<String> notes) {}
