package io.skep.domain.protocol;

import io.skep.domain.engine.admin.export.ExportPhase;

/// An exporter's progress on a partition, as the partition's leader knows it.
///
/// @param position up to which it has acknowledged all records, 0 if it has none
/// @param lag how many positions it is behind the last record; 0 if it is disabled
/// @param problem what is wrong with it, empty if nothing is known to be
public record ExporterProgress(
    String exporterId,
    int partitionId,
    ExportPhase phase,
    long position,
    long lag,
    String problem) {}
