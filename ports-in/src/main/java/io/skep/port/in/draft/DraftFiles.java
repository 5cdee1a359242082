package io.skep.port.in.draft;

import io.skep.domain.engine.process.deployment.Resource;
import java.util.List;

/// The files of an editor, which count as one deployment.
///
/// @param files one or more, within the limits of a deployment. Their names may be paths
/// @param tenantId whose deployed definitions the files can refer to
public record DraftFiles(List<Resource> files, String tenantId) {}
