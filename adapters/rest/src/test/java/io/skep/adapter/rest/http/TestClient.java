package io.skep.adapter.rest.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.http.Admission;
import io.skep.http.BrowserGuard;
import io.skep.http.Client;
import io.skep.http.Endpoint;
import io.skep.http.Problem;
import io.skep.http.RequestHead;
import io.skep.http.Response;
import io.skep.http.ResponseStream;
import io.skep.policy.heap.CommandRoom;
import io.skep.port.in.Access;
import io.skep.port.in.session.NoSessions;
import java.util.List;
import java.util.Map;

/// A client without a connection.
public final class TestClient implements Client {
  private Response response;
  private Runnable onGone;
  private Runnable onStop;

  /// Sends a request.
  ///
  /// @param call such as `POST /v2/jobs/activation`
  public static TestClient send(RouteTable table, String call, String body) {
    return send(table, call, "application/json", body.getBytes(UTF_8));
  }

  /// The same with a body of any type.
  public static TestClient send(RouteTable table, String call, String contentType, byte[] body) {
    return send(table, call, contentType, body, Access.OPEN);
  }

  /// The same where clients may have to say who they are.
  public static TestClient send(
      RouteTable table, String call, String contentType, byte[] body, Access access) {
    String[] methodAndPath = call.split(" ", -1);
    var headers = Map.of("content-type", contentType);
    return send(
        table, RequestHead.of(methodAndPath[0], methodAndPath[1], headers::get), body, access);
  }

  /// The same with any headers.
  public static TestClient send(RouteTable table, RequestHead head, byte[] body, Access access) {
    var client = new TestClient();
    var admission =
        new Admission() {
          @Override
          public void accept(Endpoint endpoint) {
            endpoint.handle(body, null, client);
          }

          @Override
          public void refuse(Problem problem) {
            client.fail(problem);
          }
        };
    try {
      new Dispatcher(
              () -> table,
              access,
              NoSessions::new,
              new BrowserGuard(List.of(), ""),
              new CommandRoom(1L << 30),
              new IdempotentRequests((_, _, _, _) -> {}, Problems::ofFailure),
              List.of())
          .admit(head, admission);
    } catch (RuntimeException e) {
      client.fail(e);
    }
    return client;
  }

  /// A header of the answer, `null` if it has none of this name.
  public String header(String name) {
    return response.headers().get(name);
  }

  /// Status and body, or `nothing yet`.
  public String answer() {
    return response == null
        ? "nothing yet"
        : response.status() + " " + new String(response.body(), UTF_8);
  }

  /// Closes the connection.
  public void leave() {
    onGone.run();
  }

  /// Has the server stop.
  public void stopServer() {
    onStop.run();
  }

  @Override
  public void answer(Response response) {
    if (this.response == null) this.response = response;
  }

  @Override
  public void fail(RuntimeException failure) {
    if (!(failure instanceof Problem problem)) throw failure;
    Response plain = problem.response("");
    answer(new Response(plain.status(), plain.contentType(), plain.body(), problem.headers()));
  }

  @Override
  public ResponseStream stream(String contentType) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void onGone(Runnable action) {
    onGone = action;
  }

  @Override
  public void onStop(Runnable action) {
    onStop = action;
  }
}
