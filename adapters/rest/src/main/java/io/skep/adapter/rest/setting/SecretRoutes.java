package io.skep.adapter.rest.setting;

import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.http.Tenants;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.domain.engine.kernel.audit.AuditAction;
import io.skep.http.Client;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import io.skep.port.in.secret.SecretReads;
import io.skep.port.in.secret.SecretReads.Resolution;
import io.skep.port.in.secret.SecretReads.Resolved;
import io.skep.port.in.secret.SecretReads.Unresolved;
import io.skep.port.in.secret.SecretSettings;
import io.skep.port.out.secret.SecretStoreException;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// Lists and resolves the secrets of this gateway's store. No partition is asked.
public final class SecretRoutes implements RouteTable.Source {
  private final SecretReads secrets;
  private final SecretSettings settings;

  @Inject
  SecretRoutes(SecretReads secrets, SecretSettings settings) {
    this.secrets = secrets;
    this.settings = settings;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.LIST_SECRETS)
        .post("/v2/secrets/list", this::list)
        .requiring(Operation.REVEAL_SECRETS)
        .post("/v2/secrets/resolve", this::resolve);
  }

  private void list(Request request, Client client) {
    String tenantId = tenant(request);
    request.body().refuseRest();
    answer(
        secrets
            .list(request.tenants().grants(), tenantId)
            .thenApply(
                references -> new JsonWriter().open().texts("references", references).close()),
        client);
  }

  private void resolve(Request request, Client client) {
    JsonBody body = request.body();
    if (body.value("references") == null) throw body.missing("references");
    List<String> references = body.texts("references");
    if (references.size() > SecretReads.MAX_REFERENCES)
      throw Problem.invalid(
          "Expected %d references at most, but there are %d"
              .formatted(SecretReads.MAX_REFERENCES, references.size()));
    String tenantId = tenant(request);
    body.refuseRest();
    boolean isAnonymous = request.caller().name() == null;
    answer(
        secrets
            .resolve(request.tenants().grants(), isAnonymous, tenantId, references)
            .thenApply(
                results -> {
                  audit(results, tenantId, request);
                  return write(results);
                }),
        client);
  }

  private void audit(List<Resolution> results, String tenantId, Request request) {
    String details = settings.isPerTenant() ? "tenant " + tenantId : "";
    var revealed = new ArrayList<Act>();
    for (Resolution each : results) {
      if (each instanceof Resolved(String reference, _))
        revealed.add(AuditAction.SECRET_ACCESS.on(reference, details));
      else if (each instanceof Unresolved denied && denied.code() == SecretReads.Code.ACCESS_DENIED)
        request.refused(denied.message(), denied.reference());
    }
    request.audit(revealed);
  }

  /// Camunda's clients name no tenant, and need none where all tenants have the same secrets.
  private String tenant(Request request) {
    String named = request.body().text("tenantId", "");
    if (!named.isBlank()) return Tenants.of(request, named);
    String standard = io.skep.domain.engine.Tenants.DEFAULT;
    return settings.isPerTenant() ? Tenants.of(request, standard) : standard;
  }

  private static JsonWriter write(List<Resolution> results) {
    var out = new JsonWriter().open().openArray("resolved");
    for (Resolution each : results) {
      if (each instanceof Resolved(String reference, String value))
        out.open().text("reference", reference).text("value", value).close();
    }
    out.closeArray().openArray("errors");
    for (Resolution each : results) {
      if (each instanceof Unresolved(String reference, var code, String message))
        out.open()
            .text("reference", reference)
            .text("code", code.name())
            .text("message", message)
            .close();
    }
    return out.closeArray().close();
  }

  private static void answer(CompletionStage<JsonWriter> body, Client client) {
    var _ =
        body.whenComplete(
            (json, failure) -> {
              if (failure == null)
                client.answer(Response.json(json).with("cache-control", "no-store"));
              else if (failure.getCause() instanceof SecretStoreException e)
                client.fail(new Problem(503, "UNAVAILABLE", e.getMessage()));
              else client.fail(new IllegalStateException(failure));
            });
  }
}
