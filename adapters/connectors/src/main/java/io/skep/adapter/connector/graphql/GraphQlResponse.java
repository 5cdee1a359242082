package io.skep.adapter.connector.graphql;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.core.Documents;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.http.GuardedHttp;
import io.skep.adapter.connector.job.ErrorInResultException;
import io.skep.port.in.document.DocumentException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Checks that a response has `data` and no `errors`, in whichever format the model receives it.
final class GraphQlResponse {
  private static final String FAILED = "GRAPHQL_ERROR";

  private GraphQlResponse() {}

  /// Checks a result of the REST connector.
  ///
  /// @throws ConnectorException with [#FAILED] and the first error's message, or with
  ///   [GuardedHttp#UNREADABLE] if it has neither data nor errors
  static void check(ObjectNode result, Documents documents, String tenantId) {
    JsonNode body = result.path("body");
    try {
      if (result.path("status").asInt() >= 300) throw unreadable(result);
      if (result.hasNonNull("document")) {
        try (var download = documents.open(result.path("document"), tenantId)) {
          check(Trees.MAPPER.createParser(new Pieces(download::next)), result);
        }
      } else {
        check(
            body.isTextual() ? Trees.MAPPER.createParser(body.asText()) : body.traverse(), result);
      }
    } catch (DocumentException e) {
      throw ConnectorException.of(e);
    } catch (IOException _) {
      throw unreadable(result);
    }
  }

  /// Streams, because a document can be larger than the heap.
  private static void check(JsonParser json, ObjectNode result) throws IOException {
    try (json) {
      if (json.nextToken() != JsonToken.START_OBJECT) throw unreadable(result);
      boolean hasData = false;
      for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
        JsonToken value = json.nextToken();
        if (name.equals("errors") && value != JsonToken.VALUE_NULL) {
          if (value != JsonToken.START_ARRAY || json.nextToken() != JsonToken.END_ARRAY)
            throw new ErrorInResultException(FAILED, textOfError(json), result);
        } else {
          hasData |= name.equals("data") && value == JsonToken.START_OBJECT;
          json.skipChildren();
        }
      }
      if (!hasData) throw unreadable(result);
    }
  }

  private static String textOfError(JsonParser json) throws IOException {
    JsonNode first =
        Trees.MAPPER
            .reader()
            .without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .readTree(json);
    return first.path("message").asText(first.toString());
  }

  private static ConnectorException unreadable(ObjectNode result) {
    return new ErrorInResultException(
        GuardedHttp.UNREADABLE,
        "Expected a GraphQL response with 'data' or 'errors', but got something else",
        result);
  }

  /// The pieces of a download as one stream.
  private static final class Pieces extends InputStream {
    private final Supplier<byte @Nullable []> next;
    private ByteArrayInputStream piece = new ByteArrayInputStream(new byte[0]);

    Pieces(Supplier<byte @Nullable []> next) {
      this.next = next;
    }

    @Override
    public int read() {
      return hasMore() ? piece.read() : -1;
    }

    @Override
    public int read(byte[] into, int offset, int length) {
      return hasMore() ? piece.read(into, offset, length) : -1;
    }

    private boolean hasMore() {
      while (piece.available() == 0) {
        byte[] bytes = next.get();
        if (bytes == null) return false;
        piece = new ByteArrayInputStream(bytes);
      }
      return true;
    }
  }
}
