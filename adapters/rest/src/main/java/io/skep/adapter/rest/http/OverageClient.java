package io.skep.adapter.rest.http;

import io.skep.domain.access.caller.Caller;
import io.skep.http.Client;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.Access;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A caller whose token lacks its groups. Each refusal names that as a possible cause.
record OverageClient(Client client, Access access, Caller caller) implements ForwardingClient {
  @Override
  public void answer(Response response) {
    client.answer(response);
  }

  @Override
  public void answer(Response first, long length, Supplier<byte @Nullable []> rest) {
    client.answer(first, length, rest);
  }

  @Override
  public void fail(RuntimeException failure) {
    client.fail(explained(failure));
  }

  RuntimeException explained(RuntimeException failure) {
    return failure instanceof Problem problem && problem.status() == 403
        ? problem.withDetail(access.explainRefusal(caller, String.valueOf(problem.detail())))
        : failure;
  }
}
