package io.skep.mover.source;

import java.util.List;

/// Files that are deployed together, as deployment bindings require. If a source does not report
/// which files belong together, each file is a deployment.
///
/// @param tenantId [#DEFAULT_TENANT] where the source has none
public record Deployment(String tenantId, List<Resource> resources) {
  public static final String DEFAULT_TENANT = "<default>";

  public Deployment {
    resources = List.copyOf(resources);
  }
}
