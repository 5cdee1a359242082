package io.skep.mover.source;

import com.fasterxml.jackson.databind.node.ObjectNode;

/// An instance as it was read.
///
/// @param instance in the instance format, with those it has called. Ids, versions and tenants are
///   the source's, and are mapped afterwards. It says `suspended` of each that is suspended there
///   now. The caller may change it
public record Reading(ObjectNode instance, Notes notes) {}
