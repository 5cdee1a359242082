package io.skep.adapter.http;

import io.skep.http.Admission;
import io.skep.http.BrowserGuard;
import io.skep.http.Client;
import io.skep.http.Problem;
import io.skep.http.RequestHead;
import io.skep.http.Response;
import io.skep.http.Service;
import io.skep.port.in.Access;
import io.skep.port.in.Role;
import java.util.List;
import java.util.concurrent.CompletionException;

/// Admits requests to the Monitoring API, and routes them to their pages.
final class MonitoringService implements Service {
  private static final String ADVICE = "use the address of the machine";

  private final BrowserGuard reads = new BrowserGuard(List.of(), ADVICE);

  /// No page of ours changes anything here, so no foreign name may, through a proxy or not.
  private final BrowserGuard changes = new BrowserGuard(List.of("localhost"), ADVICE);

  private final Endpoints endpoints;
  private final AdminAuthorization administrators;

  /// @param readRole `null` if everybody may read
  MonitoringService(Endpoints endpoints, Access access, Role readRole) {
    this.endpoints = endpoints;
    administrators = new AdminAuthorization(access, readRole);
  }

  @Override
  public void admit(RequestHead head, Admission admission) {
    if (!head.isRead()) changes.check(head);
    else if (!Endpoints.isProbe(head.target())) reads.check(head);
    administrators.pass(head, admission, (body, _, client) -> answer(head, body, client));
  }

  private void answer(RequestHead head, byte[] body, Client client) {
    client.answerLater(
        endpoints.answer(head.method(), head.target(), body), CompletionException::new);
  }

  @Override
  public Response describe(Problem problem, String path) {
    return Responses.error(problem.status(), problem.reasonPhrase(), path, problem.detail());
  }
}
