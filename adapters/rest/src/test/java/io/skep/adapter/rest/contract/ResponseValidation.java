package io.skep.adapter.rest.contract;

import io.skep.http.Response;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Fails a test during which a route in this JVM sent a response that does not match
/// `openapi.yaml`, as it is or in the strict view. JUnit registers it for every test of a module
/// that has it on the class path.
public final class ResponseValidation implements AfterEachCallback, AfterAllCallback {
  /// Keeps the validation off the server's event loops. Only this thread uses the fields below.
  private static final ExecutorService VALIDATOR =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().name("response-validation").daemon().factory());

  private static final Set<String> VIOLATIONS = new LinkedHashSet<>();
  private static ResponseSchemas schemas;
  private static boolean allowsNull;

  /// Accepts null for any property until the current test ends. For fixtures whose items have only
  /// the fields that a test needs; everything else is still validated.
  public static void allowIncompleteItems() {
    VALIDATOR.execute(() -> allowsNull = true);
  }

  /// Queues a response for validation. Any thread may call it.
  public static void submit(String method, String route, Response response) {
    VALIDATOR.execute(
        () -> {
          String call = "%s %s -> %d, ".formatted(method, route, response.status());
          try {
            if (schemas == null) schemas = new ResponseSchemas();
            for (String each : schemas.violations(method, route, response, allowsNull))
              VIOLATIONS.add(call + each.replaceAll("/\\d+", "/*"));
            for (String each : schemas.strictViolations(method, route, response))
              VIOLATIONS.add(call + each);
          } catch (RuntimeException | LinkageError e) {
            VIOLATIONS.add(call + "the validation failed: " + e);
          }
        });
  }

  /// Waits for the queued responses, and throws if one since the last call was not valid.
  static void assertValid() throws Exception {
    String found =
        VALIDATOR
            .submit(
                () -> {
                  String all = String.join("\n", VIOLATIONS);
                  VIOLATIONS.clear();
                  allowsNull = false;
                  return all;
                })
            .get();
    if (!found.isEmpty())
      throw new AssertionError("Expected responses that match openapi.yaml, but:\n" + found);
  }

  @Override
  public void afterEach(ExtensionContext context) throws Exception {
    assertValid();
  }

  @Override
  public void afterAll(ExtensionContext context) throws Exception {
    assertValid();
  }
}
