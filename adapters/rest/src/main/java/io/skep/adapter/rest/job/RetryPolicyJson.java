package io.skep.adapter.rest.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.rest.http.JsonBody;
import io.skep.domain.engine.process.job.RetryPolicy;
import io.skep.domain.json.Json;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import org.jspecify.annotations.Nullable;

/// Retry policies as JSON, with the names that their properties have in a model.
final class RetryPolicyJson {
  private RetryPolicyJson() {}

  /// @throws Problem if it is no policy
  static RetryPolicy read(JsonBody body) {
    try {
      return RetryPolicy.parse(
          body.text("backoff", ""),
          decimal(body, "multiplier"),
          body.text("maxBackoff", ""),
          decimal(body, "jitter"),
          body.texts("noRetryOn"),
          decimal(body, "maxTimeouts"));
    } catch (IllegalArgumentException e) {
      throw Problem.invalid(String.valueOf(e.getMessage()));
    }
  }

  private static String decimal(JsonBody body, String name) {
    byte[] value = body.value(name);
    if (value == null) return "";
    String text = new String(value, UTF_8);
    if (!Json.isNumber(text)) throw body.unreadable(name, "a number");
    return text;
  }

  static void write(String name, @Nullable RetryPolicy policy, JsonWriter out) {
    if (policy == null) {
      out.nothing(name);
      return;
    }
    out.open(name)
        .textOrNull("backoff", policy.backoffText())
        .json("multiplier", policy.multiplierText().getBytes(UTF_8))
        .textOrNull("maxBackoff", policy.maxBackoffText())
        .json("jitter", policy.jitterText().getBytes(UTF_8))
        .texts("noRetryOn", policy.noRetryOn());
    if (policy.maxTimeouts() == 0) out.nothing("maxTimeouts");
    else out.number("maxTimeouts", policy.maxTimeouts());
    out.close();
  }
}
