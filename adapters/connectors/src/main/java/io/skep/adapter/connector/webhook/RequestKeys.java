package io.skep.adapter.connector.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.engine.admin.idempotency.KeyedRequest;
import io.skep.http.Problem;
import io.skep.policy.idempotency.IdempotencyKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Derives the keys of a request's commands from its `Idempotency-Key` header. A request can
/// trigger several versions of a process, and each of its commands needs a key of its own.
final class RequestKeys {
  private final WebhookRequest request;
  private final String tenantId;
  private final @Nullable String text;
  private final Map<String, Integer> commandsByMessage = new HashMap<>();

  /// @throws Problem if the header is not a valid key
  RequestKeys(WebhookRequest request, String tenantId) {
    this.request = request;
    this.tenantId = tenantId;
    text = request.header(IdempotencyKey.HEADER);
    String problem = text == null ? null : IdempotencyKey.problemOf(text);
    if (problem != null) throw Problem.invalid(problem);
  }

  /// The key of the next command; `null` if the request has none. It does not depend on the version
  /// of the process, so a repeat after a deployment is still recognized.
  @Nullable KeyedRequest next(Webhook webhook) {
    if (text == null) return null;
    int number = commandsByMessage.merge(webhook.messageName(), 1, Integer::sum);
    String owner = "webhook:" + request.path() + "\n" + webhook.messageName() + "\n" + number;
    // Senders repeat a rejected request until an instance waits for it.
    return new IdempotencyKey(owner, text).request(tenantId, content(), true);
  }

  /// Without the headers, since signatures and timestamps differ between attempts, and without the
  /// boundary between parts.
  private List<byte[]> content() {
    var content = new ArrayList<byte[]>();
    content.add(request.method().getBytes(UTF_8));
    if (request.parts().isEmpty()) content.add(request.bytes());
    for (Multipart.Part part : request.parts()) {
      content.add(part.name().getBytes(UTF_8));
      content.add(part.fileName().getBytes(UTF_8));
      content.add(part.content());
    }
    request
        .parameters()
        .forEach(
            (name, value) -> {
              content.add(name.getBytes(UTF_8));
              content.add(value.getBytes(UTF_8));
            });
    return content;
  }
}
