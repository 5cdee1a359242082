package io.skep.adapter.rest.definition;

import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.http.JsonWriter;
import io.skep.http.PublicAddress;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.Webhooks;
import jakarta.inject.Inject;
import java.util.concurrent.CompletionStage;

/// The routes that list the listening webhooks. A webhook's context may be its only protection, so
/// only callers who may read its model see it.
public final class WebhookRoutes implements RouteTable.Source {
  private final Webhooks webhooks;

  @Inject
  WebhookRoutes(Webhooks webhooks) {
    this.webhooks = webhooks;
  }

  @Override
  public void addTo(RouteTable table) {
    table.requiring(Operation.SEARCH_PROCESSES).get("/v2/webhooks", ReadCall.of(this::overview));
  }

  private CompletionStage<Response> overview(Request request) {
    PublicAddress address = request.publicAddress();
    return webhooks
        .overview(request.tenants())
        .thenApply(
            overview -> {
              var out =
                  new JsonWriter()
                      .open()
                      .bool("isEnabled", overview.isEnabled())
                      .openArray("items");
              for (Webhooks.Item item : overview.items()) write(item, address, out);
              return Response.json(out.closeArray().close());
            });
  }

  private static void write(Webhooks.Item item, PublicAddress address, JsonWriter out) {
    out.open()
        .text("context", item.context())
        .text("url", address.url(Webhooks.PATH + item.context()))
        .text("state", item.state().name())
        .textOrNull("problem", item.problem())
        .texts("methods", item.methods())
        .textOrNull("authentication", item.authentication())
        .bool("isSigned", item.isSigned())
        .text("processDefinitionId", item.bpmnProcessId())
        .number("processDefinitionVersion", item.version())
        .key("processDefinitionKey", item.processDefinitionKey())
        .text("elementId", item.elementId())
        .text("tenantId", item.tenantId())
        .close();
  }
}
