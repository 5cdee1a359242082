package io.skep.adapter.rest.conversion;

import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.domain.expression.ProcessReader;
import io.skep.http.Client;
import io.skep.port.in.access.Operation;
import jakarta.inject.Inject;
import java.util.concurrent.CompletableFuture;

/// `POST /v2/conversions`. The converter's classes are loaded with the first request.
public final class ConversionRoutes implements RouteTable.Source {
  private final ProcessReader reader;

  @Inject
  ConversionRoutes(ProcessReader reader) {
    this.reader = reader;
  }

  @Override
  public void addTo(RouteTable table) {
    table.requiring(Operation.DEPLOY).post("/v2/conversions", this::convert);
  }

  /// A large model takes seconds, so the conversion leaves the event loop.
  private void convert(Request request, Client client) {
    client.answerLater(
        CompletableFuture.supplyAsync(
            () -> ConversionCall.answer(request, reader), Thread::startVirtualThread),
        ReadCall::problem);
  }
}
