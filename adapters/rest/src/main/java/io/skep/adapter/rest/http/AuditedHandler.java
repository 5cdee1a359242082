package io.skep.adapter.rest.http;

import io.skep.domain.engine.kernel.audit.Act;
import io.skep.domain.engine.kernel.audit.AuditAction;
import io.skep.http.Client;
import io.skep.http.Response;
import io.skep.port.in.Access;
import java.util.List;

/// Holds back a route's response until its audit entry is written.
record AuditedHandler(Handler handler, AuditAction action) implements Handler {

  @Override
  public void handle(Request request, Client client) {
    Access access = request.access();
    handler.handle(request, access == null ? client : new Held(client, request, access, action));
  }

  private record Held(Client client, Request request, Access access, AuditAction action)
      implements ForwardingClient {

    @Override
    public void answer(Response response) {
      if (response.status() / 100 != 2) client.answer(response);
      else access.succeeded(request.caller(), entries(), () -> client.answer(response));
    }

    @Override
    public void fail(RuntimeException failure) {
      Act entry = request.failureEntry();
      if (entry == null) client.fail(failure);
      else access.succeeded(request.caller(), List.of(entry), () -> client.fail(failure));
    }

    private List<Act> entries() {
      List<Act> own = request.auditEntries();
      return own != null ? own : List.of(action.on("", request.summary()));
    }
  }
}
