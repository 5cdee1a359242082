package io.skep.http;

import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The reason why a request has failed, as problem details (RFC 9457). Thrown, or handed to
/// [Client#fail].
///
/// Client libraries repeat what is answered with 429 and 503, whatever it does: these are for what
/// was certainly not run.
public final class Problem extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final int status;
  private final String title;
  private final transient Map<String, String> headers;

  /// @param status the HTTP status, 400 or more
  /// @param title a word that programs look at, such as `NOT_FOUND`
  /// @param detail what was expected and what came
  public Problem(int status, String title, @Nullable String detail) {
    this(status, title, detail, Map.of());
  }

  private Problem(int status, String title, @Nullable String detail, Map<String, String> headers) {
    // Thrown for what clients do wrong: nobody wants to know where.
    super(detail, null, false, false);
    this.status = status;
    this.title = title;
    this.headers = headers;
  }

  /// One whose title is the status in words.
  public static Problem of(int status, String detail) {
    return new Problem(status, HttpResponseStatus.valueOf(status).reasonPhrase(), detail);
  }

  /// The same with a further header in its answer.
  public Problem with(String header, String value) {
    var more = new HashMap<>(headers);
    more.put(header, value);
    return new Problem(status, title, detail(), more);
  }

  /// Those that its answer needs, by name.
  public Map<String, String> headers() {
    return headers;
  }

  /// The status in words, such as `Not Found`.
  public String reasonPhrase() {
    return status == 414 ? "URI Too Long" : HttpResponseStatus.valueOf(status).reasonPhrase();
  }

  /// The request cannot be read: a body that is no JSON, a value of another type.
  public static Problem unreadable(String detail) {
    return new Problem(400, "Bad Request", detail);
  }

  /// The request can be read and makes no sense.
  public static Problem invalid(@Nullable String detail) {
    return new Problem(400, "INVALID_ARGUMENT", detail);
  }

  public static Problem notFound(@Nullable String detail) {
    return new Problem(404, "NOT_FOUND", detail);
  }

  /// There is such a call in the API, and not here.
  public static Problem notBuilt(String method, String path) {
    return new Problem(
        501, "NOT_IMPLEMENTED", "%s %s is not supported yet".formatted(method, path));
  }

  public int status() {
    return status;
  }

  public String title() {
    return title;
  }

  public String detail() {
    return Objects.requireNonNullElse(getMessage(), "");
  }

  /// As `application/problem+json`.
  ///
  /// @param path which request it is about
  public Response response(String path) {
    byte[] body =
        new JsonWriter()
            .open()
            .text("type", "about:blank")
            .text("title", title)
            .number("status", status)
            .text("detail", detail())
            .text("instance", path)
            .close()
            .bytes();
    return new Response(status, "application/problem+json", body);
  }
}
