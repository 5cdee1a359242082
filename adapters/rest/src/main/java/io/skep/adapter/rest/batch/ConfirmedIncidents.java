package io.skep.adapter.rest.batch;

import io.skep.adapter.rest.http.Request;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.search.QueryRejectedException;
import io.skep.http.JsonWriter;
import io.skep.port.in.query.IncidentSummary;
import java.util.List;

/// The summary of incidents in a dry run, and the check that a request still selects them.
final class ConfirmedIncidents {
  /// The property of a body that has the fingerprint from a dry run.
  static final String EXPECTED = "expectedFingerprint";

  private ConfirmedIncidents() {}

  /// Returns the selected incidents.
  ///
  /// @throws QueryRejectedException with `INVALID_STATE` if the request expects other ones
  static List<BatchItem> checked(Request request, List<BatchItem> incidents) {
    // Null is refused, so that a script without a fingerprint does not lose the check.
    if (request.body().omits(EXPECTED)
        || request.body().neededText(EXPECTED).equals(IncidentSummary.fingerprintOf(incidents)))
      return incidents;
    throw new QueryRejectedException(
        Rejection.Reason.INVALID_STATE,
        "Expected the request to select the incidents of its dry run, but some were resolved or raised since. Nothing was changed");
  }

  /// Adds the property `incidents` to the response of a dry run.
  static JsonWriter write(IncidentSummary summary, JsonWriter out) {
    out.open("incidents")
        .number("count", summary.count())
        .text("fingerprint", summary.fingerprint());
    Long lastMs = summary.lastCreationMs();
    if (lastMs == null) out.nothing("lastCreationTime");
    else out.time("lastCreationTime", lastMs);
    out.openArray("elements");
    for (IncidentSummary.Element each : summary.elements())
      out.open()
          .text("tenantId", each.tenantId())
          .text("processDefinitionId", each.processDefinitionId())
          .text("elementId", each.id())
          .text("elementName", each.name())
          .number("count", each.count())
          .close();
    out.closeArray().number("noteCount", summary.noteCount()).openArray("notes");
    for (IncidentSummary.Note each : summary.notes())
      out.open()
          .key("processInstanceKey", each.processInstanceKey())
          .text("elementId", each.elementId())
          .text("author", each.author())
          .text("text", each.text())
          .close();
    return out.closeArray().close();
  }
}
