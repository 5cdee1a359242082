package io.skep.gateway.privacy;

import io.skep.domain.engine.admin.erasure.ErasureCommand.EraseDocuments;
import io.skep.domain.engine.admin.erasure.ErasureRecord;
import io.skep.port.in.Erasures.Extent;
import java.util.Set;

/// What an erasure removes, and what it has to leave.
///
/// @param items everything that is removed. While [StateReads] are not supported, it lacks the
///   documents
/// @param documents the command that removes the documents
/// @param documentsInUse IDs of the documents that a remaining instance or a cluster variable
///   refers to
record Selection(
    ErasureRecord items, EraseDocuments documents, Set<String> documentsInUse, Extent extent) {}
