package io.skep.adapter.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Predicate;
import software.amazon.awssdk.utils.Md5Utils;

/// As much of S3 as [S3Store] asks for, in one bucket with Object Lock, and STS.
final class FakeS3 implements AutoCloseable {
  private final HttpServer server;
  private final NavigableMap<String, byte[]> objects = new ConcurrentSkipListMap<>();
  private final TreeMap<String, TreeMap<Integer, byte[]>> uploads = new TreeMap<>();

  /// Of the last request to the bucket.
  volatile String authorization = "";

  /// The form of the last request to STS.
  volatile String assumed = "";

  /// Which requests get 403, by `METHOD key`; the method of a copy is `COPY`.
  volatile Predicate<String> refuses = _ -> false;

  /// The error code with which a request gets 404 whatever the bucket has: empty for a proxy's
  /// plain page, `null` for none.
  volatile Function<String, String> notFound = _ -> null;

  /// Which requests get 429, as when a name is written twice in a second.
  volatile Predicate<String> throttles = _ -> false;

  /// Which PUT requests take effect, but get 500.
  volatile Predicate<String> losesAnswer = _ -> false;

  /// Runs before each PUT.
  volatile Runnable beforePut = () -> {};

  volatile boolean hasConditionalWrites = true;

  /// The key that is listed with the storage class `GLACIER`.
  volatile String archived = "";

  /// Every request so far.
  final List<String> requests = new CopyOnWriteArrayList<>();

  /// The ETags of contents that have changed without a request.
  private final Map<byte[], Integer> staleTags =
      Collections.synchronizedMap(new IdentityHashMap<>());

  void overwrite(String key, byte[] content, boolean keepsTag) {
    if (keepsTag) staleTags.put(content, tag(objects.get(key)));
    objects.put(key, content);
  }

  private int tag(byte[] content) {
    return staleTags.getOrDefault(content, Arrays.hashCode(content));
  }

  FakeS3() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
  }

  String address() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private static Map<String, String> query(HttpExchange exchange) {
    var values = new TreeMap<String, String>();
    String query = exchange.getRequestURI().getRawQuery();
    if (query == null) return values;
    for (String part : query.split("&", 0)) {
      int equals = part.indexOf('=');
      String name = equals < 0 ? part : part.substring(0, equals);
      values.put(name, equals < 0 ? "" : URLDecoder.decode(part.substring(equals + 1), UTF_8));
    }
    return values;
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      byte[] body = exchange.getRequestBody().readAllBytes();
      var query = query(exchange);
      String path = exchange.getRequestURI().getPath().substring(1);
      String key = path.contains("/") ? path.substring(path.indexOf('/') + 1) : "";
      if (path.isEmpty()) {
        assumeRole(exchange, body);
        return;
      }
      if (isRefused(exchange, key, body)) return;
      switch (exchange.getRequestMethod()) {
        case "PUT" -> put(exchange, key, query, body);
        case "POST" -> post(exchange, key, query);
        case "DELETE" -> {
          objects.remove(key);
          exchange.sendResponseHeaders(204, -1);
        }
        default -> {
          if (key.isEmpty()) list(exchange, query);
          else get(exchange, key);
        }
      }
    }
  }

  private boolean isRefused(HttpExchange exchange, String key, byte[] body) throws IOException {
    var headers = exchange.getRequestHeaders();
    authorization = headers.getFirst("Authorization");
    String method = headers.containsKey("x-amz-copy-source") ? "COPY" : exchange.getRequestMethod();
    requests.add(method + " " + key);
    String wrongCode = notFound.apply(method + " " + key);
    if (wrongCode != null) {
      error(exchange, 404, wrongCode);
      return true;
    }
    if (throttles.test(method + " " + key)) {
      error(exchange, 429, "TooManyRequests");
      return true;
    }
    boolean isDenied = refuses.test(method + " " + key);
    boolean lacksSum =
        method.equals("PUT") && !Md5Utils.md5AsBase64(body).equals(headers.getFirst("Content-MD5"));
    if (!isDenied && !lacksSum) return false;
    error(exchange, isDenied ? 403 : 400, isDenied ? "AccessDenied" : "InvalidRequest");
    return true;
  }

  private static void error(HttpExchange exchange, int status, String code) throws IOException {
    String text =
        code.isEmpty()
            ? "404 page not found"
            : "<Error><Code>%s</Code><Message>%1$s</Message></Error>".formatted(code);
    boolean isHead = exchange.getRequestMethod().equals("HEAD");
    exchange.sendResponseHeaders(status, isHead ? -1 : text.length());
    if (!isHead) exchange.getResponseBody().write(text.getBytes(UTF_8));
  }

  private void assumeRole(HttpExchange exchange, byte[] form) throws IOException {
    assumed = URLDecoder.decode(new String(form, UTF_8), UTF_8);
    String action =
        assumed.contains("WithWebIdentity") ? "AssumeRoleWithWebIdentity" : "AssumeRole";
    xml(
        exchange,
        """
          <%1$sResponse><%1$sResult><Credentials>
          <AccessKeyId>OFROLE</AccessKeyId><SecretAccessKey>secret</SecretAccessKey>
          <SessionToken>session</SessionToken><Expiration>2999-01-01T00:00:00Z</Expiration>
          </Credentials><AssumedRoleUser><Arn>arn:aws:sts::123456789012:assumed-role/backups/skep</Arn>
          </AssumedRoleUser></%1$sResult></%1$sResponse>
          """
            .formatted(action));
  }

  private void put(HttpExchange exchange, String key, Map<String, String> query, byte[] body)
      throws IOException {
    String source = exchange.getRequestHeaders().getFirst("x-amz-copy-source");
    exchange.getResponseHeaders().set("ETag", "\"tag\"");
    if (source != null) {
      String from = URLDecoder.decode(source, UTF_8).replaceFirst("^/?[^/]+/", "");
      objects.put(key, objects.get(from).clone());
      xml(exchange, "<CopyObjectResult><ETag>tag</ETag></CopyObjectResult>");
      return;
    }
    if (query.containsKey("uploadId"))
      uploads.get(query.get("uploadId")).put(Integer.valueOf(query.get("partNumber")), body);
    else {
      beforePut.run();
      boolean isConditional = exchange.getRequestHeaders().containsKey("If-None-Match");
      if (isConditional && (!hasConditionalWrites || objects.containsKey(key))) {
        if (hasConditionalWrites) error(exchange, 412, "PreconditionFailed");
        else error(exchange, 501, "NotImplemented");
        return;
      }
      objects.put(key, body);
    }
    if (losesAnswer.test("PUT " + key)) error(exchange, 500, "InternalError");
    else exchange.sendResponseHeaders(200, -1);
  }

  private void post(HttpExchange exchange, String key, Map<String, String> query)
      throws IOException {
    if (query.containsKey("uploads")) {
      String id = "upload-" + uploads.size();
      uploads.put(id, new TreeMap<>());
      xml(
          exchange,
          "<InitiateMultipartUploadResult><UploadId>%s</UploadId></InitiateMultipartUploadResult>"
              .formatted(id));
      return;
    }
    var whole = new ByteArrayOutputStream();
    for (byte[] part : uploads.get(query.get("uploadId")).values()) whole.writeBytes(part);
    objects.put(key, whole.toByteArray());
    xml(
        exchange,
        "<CompleteMultipartUploadResult><ETag>tag</ETag></CompleteMultipartUploadResult>");
  }

  private void get(HttpExchange exchange, String key) throws IOException {
    byte[] content = objects.get(key);
    if (content == null) {
      error(exchange, 404, "NoSuchKey");
      return;
    }
    String range = exchange.getRequestHeaders().getFirst("Range");
    if (range != null) {
      String[] ends = range.replace("bytes=", "").split("-", 0);
      content =
          Arrays.copyOfRange(content, Integer.parseInt(ends[0]), Integer.parseInt(ends[1]) + 1);
    }
    boolean isHead = exchange.getRequestMethod().equals("HEAD");
    if (isHead) exchange.getResponseHeaders().set("Content-Length", "" + content.length);
    exchange.sendResponseHeaders(
        range == null ? 200 : 206, isHead || content.length == 0 ? -1 : content.length);
    if (!isHead) exchange.getResponseBody().write(content);
  }

  private void list(HttpExchange exchange, Map<String, String> query) throws IOException {
    String prefix = query.getOrDefault("prefix", "");
    boolean isFlat = !query.containsKey("delimiter");
    var text = new StringBuilder("<ListBucketResult><IsTruncated>false</IsTruncated>");
    var directories = new TreeSet<String>();
    for (String key : objects.tailMap(prefix).keySet()) {
      if (!key.startsWith(prefix)) break;
      int slash = key.indexOf('/', prefix.length());
      if (isFlat || slash < 0)
        text.append(
            "<Contents><Key>%s</Key><Size>%d</Size><ETag>%x</ETag><StorageClass>%s</StorageClass></Contents>"
                .formatted(
                    key,
                    objects.get(key).length,
                    tag(objects.get(key)),
                    key.equals(archived) ? "GLACIER" : "STANDARD"));
      else directories.add(key.substring(0, slash + 1));
    }
    for (String each : directories)
      text.append("<CommonPrefixes><Prefix>%s</Prefix></CommonPrefixes>".formatted(each));
    xml(exchange, text + "</ListBucketResult>");
  }

  private static void xml(HttpExchange exchange, String text) throws IOException {
    byte[] body = text.getBytes(UTF_8);
    exchange.getResponseHeaders().set("Content-Type", "application/xml");
    exchange.sendResponseHeaders(200, body.length);
    exchange.getResponseBody().write(body);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
