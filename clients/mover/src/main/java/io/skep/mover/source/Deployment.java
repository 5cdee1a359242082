package io.skep.mover.source;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// Files that are deployed together, as deployment bindings require. If a source does not report
/// which files belong together, each file is a deployment.
///
/// @param tenantId [#DEFAULT_TENANT] where the source has none
/// @param release how far it is released at the source. `null` for a staged or rolled-back
///   deployment in an export of release 0.5, which says no more. That comes before the other
///   deployments whatever its version numbers are, and is deployed like them
public record Deployment(
    String tenantId, List<Resource> resources, @Nullable ReleaseState release) {
  public static final String DEFAULT_TENANT = "<default>";

  public Deployment {
    resources = List.copyOf(resources);
  }

  /// A deployment that is released.
  public Deployment(String tenantId, List<Resource> resources) {
    this(tenantId, resources, ReleaseState.PLAIN);
  }
}
