package io.skep.adapter.rest.http;

import io.skep.domain.access.caller.Caller;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.http.Client;
import io.skep.http.Response;
import io.skep.port.in.Access;
import io.skep.port.in.Reveals;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Holds back a response until the audit log has the masked values that its request has read. This
/// includes errors, which can quote a value.
record RevealAudit(Client client, Access access, Caller caller, Reveals reveals)
    implements ForwardingClient {

  /// The same client, unless the request's caller sees masked values.
  static Client around(Client client, Access access, Request request) {
    Reveals reveals = request.tenants().reveals();
    return reveals.personal().isEmpty()
        ? client
        : new RevealAudit(client, access, request.caller(), reveals);
  }

  @Override
  public void answer(Response response) {
    afterEntries(() -> client.answer(response));
  }

  /// Only documents are sent in pieces, and masks do not apply to them.
  @Override
  public void answer(Response first, long length, Supplier<byte @Nullable []> rest) {
    client.answer(first, length, rest);
  }

  @Override
  public void fail(RuntimeException failure) {
    afterEntries(() -> client.fail(failure));
  }

  private void afterEntries(Runnable respond) {
    List<Act> entries = reveals.entries();
    if (entries.isEmpty()) respond.run();
    else access.succeeded(caller, entries, respond);
  }
}
