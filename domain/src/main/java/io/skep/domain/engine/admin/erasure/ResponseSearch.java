package io.skep.domain.engine.admin.erasure;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.erasure.SearchedValues.Match;
import io.skep.domain.engine.admin.idempotency.StoredResponses;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Decides whether an erasure matches a response that is stored with an idempotency key.
///
/// @param ids of documents and process instances. A REST response that names one matches as a word
/// @param tenantIds the caller's tenants; empty for all. A response that names no tenant is
///   searched for every caller
record ResponseSearch(SearchedValues values, Set<String> ids, List<String> tenantIds) {
  private static final Pattern ID =
      Pattern.compile("\"(?:documentId|processInstanceKey|processInstanceId|id)\":\"([^\"]++)\"");

  /// @param response see [StoredResponses#encode]
  Match match(byte[] response) {
    Answer answer = StoredResponses.decode(response);
    String tenantId = tenantOf(answer);
    if (tenantId != null && !tenantIds.isEmpty() && !tenantIds.contains(tenantId))
      return Match.NONE;
    // Texts are searched one by one, because their encoded lengths can look like letters.
    return switch (answer) {
      case Rejection rejection -> values.in(rejection.message());
      case Answer.CallResponse call -> inBody(new String(call.body(), UTF_8));
      case Answer.InstanceCreated created -> in(created);
      case Answer.InstanceCompleted(var instance, var variables) ->
          in(instance).or(values.in(variables.toString()));
      default -> values.in(new String(response, UTF_8));
    };
  }

  private static @Nullable String tenantOf(Answer answer) {
    return switch (answer) {
      case Answer.InstanceCreated created -> created.tenantId();
      case Answer.InstanceCompleted completed -> completed.instance().tenantId();
      case Answer.DecisionEvaluated(var result) -> result.requirements().tenantId();
      case Answer.ResourcesDeployed deployed -> deployed.tenantId();
      default -> null;
    };
  }

  private Match in(Answer.InstanceCreated created) {
    return values.in(created.businessId()).or(values.in(String.join(" ", created.tags())));
  }

  private Match inBody(String body) {
    Matcher id = ID.matcher(body);
    while (!ids.isEmpty() && id.find()) if (ids.contains(id.group(1))) return Match.WORD;
    return values.in(body);
  }
}
