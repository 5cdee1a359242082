package io.skep.adapter.rest.instance;

import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.search.PageWriter;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Hit;
import io.skep.http.JsonWriter;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.MessageDiagnoses;
import jakarta.inject.Inject;

/// Routes that report which instances received a message, or why none did.
public final class MessageDiagnosisRoutes implements RouteTable.Source {
  private final MessageDiagnoses diagnoses;

  @Inject
  MessageDiagnosisRoutes(MessageDiagnoses diagnoses) {
    this.diagnoses = diagnoses;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.READ_MESSAGE)
        .get(
            "/v2/messages/{key}/diagnosis",
            ReadCall.of(
                request ->
                    diagnoses
                        .of(request.tenants(), request.key("key"))
                        .thenApply(MessageDiagnosisRoutes::response)));
  }

  private static Response response(MessageDiagnoses.Diagnosis diagnosis) {
    var out =
        new JsonWriter()
            .open()
            .json("message", PageWriter.item(Entity.MESSAGE, diagnosis.message()));
    out.openArray("correlations");
    for (Hit each : diagnosis.correlations())
      out.jsonItem(PageWriter.item(Entity.CORRELATED_MESSAGE_SUBSCRIPTION, each));
    out.closeArray();
    MessageDiagnoses.Nearest nearest = diagnosis.nearest();
    if (nearest == null) return Response.json(out.nothing("nearest").close());
    out.open("nearest")
        .text("messageName", nearest.messageName())
        .text("correlationKey", nearest.correlationKey())
        .text("tenantId", nearest.tenantId())
        .text("processDefinitionId", nearest.processDefinitionId())
        .text("elementId", nearest.elementId())
        .keyOrNull("processInstanceKey", nearest.processInstanceKey())
        .openArray("differences");
    for (MessageDiagnoses.Difference each : nearest.differences())
      out.open().text("kind", each.kind().name()).text("text", each.text()).close();
    return Response.json(out.closeArray().close().close());
  }
}
