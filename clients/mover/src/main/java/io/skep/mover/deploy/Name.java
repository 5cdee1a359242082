package io.skep.mover.deploy;

import io.skep.api.Endpoint;
import io.skep.mover.source.Deployment;

/// What the versions of a deployed thing have in common.
///
/// @param id empty in a reference whose id is an expression, and may be any
public record Name(Kind kind, String tenantId, String id) {
  /// As `/v2/deployed-files` has them, and the single decision, which models refer to.
  public enum Kind {
    PROCESS,
    DECISIONS,
    DECISION,
    FORM,
    OTHER
  }

  public static Name ofProcess(String tenantId, String id) {
    return new Name(Kind.PROCESS, tenantId, id);
  }

  /// An ID in a message, with its tenant unless that is the default one.
  static String label(String tenantId, String id) {
    return tenantId.equals(Deployment.DEFAULT_TENANT) ? id : id + " of tenant " + tenantId;
  }

  /// The path of a request about this process, such as `/rollouts/order/promotion?tenantId=a`.
  String in(String collection, String call) {
    return "%s/%s%s?tenantId=%s"
        .formatted(collection, Endpoint.encoded(id), call, Endpoint.encoded(tenantId));
  }
}
