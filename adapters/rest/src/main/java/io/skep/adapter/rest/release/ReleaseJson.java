package io.skep.adapter.rest.release;

import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.engine.process.deployment.rollout.DeploymentStatus;
import io.skep.domain.engine.process.deployment.rollout.ReleaseMember;
import io.skep.domain.engine.process.deployment.rollout.Rollout;
import io.skep.domain.engine.process.deployment.rollout.RolloutFigures;
import io.skep.domain.engine.process.deployment.rollout.StagingPolicy;
import io.skep.http.JsonWriter;
import io.skep.http.Response;
import io.skep.port.in.rollout.Releases;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Writes the status of releases, and staging policies.
final class ReleaseJson {
  private ReleaseJson() {}

  static Response ofAll(Releases.Listing listing) {
    var out = new JsonWriter().open().openArray("items");
    for (DeploymentStatus status : listing.items()) write(status, false, out);
    return Response.json(out.closeArray().bool("hasMore", listing.hasMore()).close());
  }

  static Response of(DeploymentStatus status) {
    var out = new JsonWriter();
    write(status, true, out);
    return Response.json(out);
  }

  static Response ofPolicies(List<StagingPolicy> policies) {
    var out = new JsonWriter().open().openArray("items");
    for (StagingPolicy each : policies)
      out.open()
          .text("processDefinitionId", each.bpmnProcessId())
          .text("tenantId", each.tenantId())
          .close();
    return Response.json(out.closeArray().close());
  }

  private static void write(DeploymentStatus status, boolean isDetailed, JsonWriter out) {
    out.open()
        .key("deploymentKey", status.deploymentKey())
        .text("tenantId", status.tenantId())
        .text("state", status.state().name())
        .bool("isProtected", status.isProtected())
        .openArray("members");
    for (DeploymentStatus.Member member : status.members()) write(member, isDetailed, out);
    out.closeArray();
    write(status.rollout(), status.figures(), out);
    out.texts("warnings", status.warnings()).close();
  }

  private static void write(DeploymentStatus.Member member, boolean isDetailed, JsonWriter out) {
    ReleaseMember version = member.version();
    out.open()
        .text("type", typeOf(version.kind()))
        .text("id", version.id())
        .number("version", version.version())
        .key("key", version.key())
        .bool("isDefault", version.isDefault());
    if (isDetailed)
      out.bool("isChanged", member.isChanged()).text("resourceName", member.resourceName());
    if (version.otherKey() == 0) out.nothing("otherVersion");
    else
      out.open("otherVersion")
          .number("version", version.otherVersion())
          .key("key", version.otherKey())
          .close();
    write(member.rollout(), member.figures(), out);
    out.close();
  }

  private static void write(@Nullable Rollout rollout, RolloutFigures figures, JsonWriter out) {
    if (rollout == null) out.nothing("rollout");
    else RolloutJson.writeTerms(rollout, figures, RolloutJson.open(rollout, out)).close();
  }

  private static String typeOf(@Nullable ResourceKind kind) {
    if (kind == null) return "PROCESS";
    return kind == ResourceKind.FILE ? "RESOURCE" : kind.name();
  }
}
