package io.skep.adapter.rest.http;

/// Why a request is not done, as clients are told of it (RFC 9457). Thrown, or handed to
/// [Client#fail].
///
/// Client libraries repeat what is answered with 429 and 503, whatever it does: these are for what
/// was certainly not run.
public final class Problem extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final int status;
  private final String title;

  /// @param status the HTTP status, 400 or more
  /// @param title a word that programs look at, such as `NOT_FOUND`
  /// @param detail what was expected and what came
  public Problem(int status, String title, String detail) {
    // Thrown for what clients do wrong: nobody wants to know where.
    super(detail, null, false, false);
    this.status = status;
    this.title = title;
  }

  /// The request cannot be read: a body that is no JSON, a value of another type.
  public static Problem unreadable(String detail) {
    return new Problem(400, "Bad Request", detail);
  }

  /// The request can be read and makes no sense.
  public static Problem invalid(String detail) {
    return new Problem(400, "INVALID_ARGUMENT", detail);
  }

  public static Problem notFound(String detail) {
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
    return getMessage();
  }

  /// @param path which request it is about
  Response response(String path) {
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
