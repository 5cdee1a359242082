package io.skep.mover.source;

import java.util.List;

/// Files that are deployed together, as deployment bindings require. If a source does not report
/// which files belong together, each file is a deployment.
///
/// @param tenantId [#DEFAULT_TENANT] where the source has none
/// @param isWithheld whether its versions are staged or rolled back at the source. It then comes
///   before the other deployments, whatever its version numbers are
public record Deployment(String tenantId, List<Resource> resources, boolean isWithheld) {
  public static final String DEFAULT_TENANT = "<default>";

  public Deployment {
    resources = List.copyOf(resources);
  }

  /// A deployment that is not withheld.
  public Deployment(String tenantId, List<Resource> resources) {
    this(tenantId, resources, false);
  }
}
