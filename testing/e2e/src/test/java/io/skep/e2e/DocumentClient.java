package io.skep.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.harness.Await;
import io.skep.harness.SkepProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/// Uploads and reads documents at one gateway, and looks at a broker's files of them.
record DocumentClient(SkepProcess skep) {
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final Duration PATIENCE = Duration.ofSeconds(90);
  private static final String BOUNDARY = "a-boundary-that-no-content-has";

  static byte[] content(int bytes) {
    byte[] content = new byte[bytes];
    new SplittableRandom(bytes).nextBytes(content);
    return content;
  }

  /// A part of a form.
  ///
  /// @param disposition such as `name="file"`
  static BodyPublisher part(String disposition, byte[] content) {
    return BodyPublishers.concat(
        BodyPublishers.ofString(
            "--%s\r\nContent-Disposition: form-data; %s\r\n\r\n".formatted(BOUNDARY, disposition)),
        BodyPublishers.ofByteArray(content),
        BodyPublishers.ofString("\r\n"));
  }

  HttpResponse<byte[]> form(String path, BodyPublisher... parts) {
    var end = BodyPublishers.ofString("--" + BOUNDARY + "--\r\n");
    return send("POST", path, BodyPublishers.concat(BodyPublishers.concat(parts), end));
  }

  /// Without a file name, and with the metadata behind the file.
  HttpResponse<byte[]> upload(String id, byte[] content, String metadata) {
    return form(
        "/v2/documents?documentId=" + id,
        part("name=\"file\"", content),
        part("name=\"metadata\"", metadata.getBytes(UTF_8)));
  }

  void keep(String id, byte[] content) {
    expect(201, upload(id, content, "{}"));
  }

  HttpResponse<byte[]> read(String id) {
    return get("/v2/documents/" + id);
  }

  HttpResponse<byte[]> get(String path) {
    return send("GET", path, BodyPublishers.noBody());
  }

  void expectContent(byte[] content, String id) {
    assertArrayEquals(content, expect(200, read(id)).body(), id);
  }

  HttpResponse<byte[]> delete(String id) {
    return send("DELETE", "/v2/documents/" + id, BodyPublishers.noBody());
  }

  /// The path and query of a new link.
  String link(String id) {
    var made = expect(201, send("POST", "/v2/documents/" + id + "/links", BodyPublishers.noBody()));
    var path = Pattern.compile("/documents/[^\"]+").matcher(text(made));
    return path.results().findFirst().orElseThrow().group();
  }

  /// Repeats what was certainly not done, as client libraries do.
  private HttpResponse<byte[]> send(String method, String path, BodyPublisher body) {
    var request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + skep.ports.rest() + path))
            .method(method, body)
            .header("content-type", "multipart/form-data; boundary=" + BOUNDARY)
            .timeout(PATIENCE)
            .build();
    return Await.within(PATIENCE)
        .every(100)
        .valueOrLast(
            () -> HTTP.send(request, HttpResponse.BodyHandlers.ofByteArray()),
            response -> response.statusCode() != 503 || text(response).contains("disk failed"));
  }

  static HttpResponse<byte[]> expect(int status, HttpResponse<byte[]> response) {
    assertEquals(status, response.statusCode(), () -> text(response));
    return response;
  }

  static String text(HttpResponse<byte[]> response) {
    return new String(response.body(), 0, Math.min(response.body().length, 4_000), UTF_8);
  }

  static Path copies(SkepProcess broker) {
    return broker.directory.resolve("data/document-copies");
  }

  /// The file in which a broker has exactly this content, `null` if there is none.
  static Path fileWith(byte[] content, SkepProcess broker) {
    try (var all = Files.list(copies(broker))) {
      List<Path> files = all.filter(file -> !file.getFileName().toString().contains(".")).toList();
      for (Path file : files)
        if (file.toFile().length() == content.length
            && Arrays.equals(content, Files.readAllBytes(file))) return file;
    } catch (IOException _) {
      // The directory is not there yet, or a file has just gone.
    }
    return null;
  }

  static void await(String what, BooleanSupplier isSo) {
    Await.within(PATIENCE).every(50).until(what, isSo::getAsBoolean);
  }
}
