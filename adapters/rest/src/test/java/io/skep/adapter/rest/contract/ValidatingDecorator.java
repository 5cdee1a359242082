package io.skep.adapter.rest.contract;

import io.skep.adapter.rest.http.Handler;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.http.UploadHandler;
import io.skep.http.Client;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.http.ResponseStream;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Passes the responses of every route to [ResponseValidation].
public final class ValidatingDecorator implements RouteTable.Decorator {
  @Override
  public Handler decorate(String method, String path, Handler handler) {
    Handler observed =
        (request, client) -> {
          var observer =
              new Observer(client, response -> ResponseValidation.submit(method, path, response));
          try {
            handler.handle(request, observer);
          } catch (Problem problem) {
            observer.responses().accept(problem.response(path));
            throw problem;
          }
        };
    return handler instanceof UploadHandler ? (UploadHandler) observed::handle : observed;
  }

  private record Observer(Client client, Consumer<Response> responses) implements Client {
    @Override
    public void answer(Response response) {
      responses.accept(response);
      client.answer(response);
    }

    @Override
    public void answer(Response first, long length, Supplier<byte[]> rest) {
      responses.accept(first);
      client.answer(first, length, rest);
    }

    @Override
    public void fail(RuntimeException failure) {
      if (failure instanceof Problem problem) responses.accept(problem.response(""));
      client.fail(failure);
    }

    @Override
    public ResponseStream stream(String contentType) {
      responses.accept(new Response(200, contentType, new byte[0]));
      return client.stream(contentType);
    }

    @Override
    public void onGone(Runnable action) {
      client.onGone(action);
    }

    @Override
    public void onStop(Runnable action) {
      client.onStop(action);
    }
  }
}
