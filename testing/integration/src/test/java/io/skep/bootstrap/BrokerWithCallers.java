package io.skep.bootstrap;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.skep.adapter.rest.http.Dispatcher;
import io.skep.adapter.rest.http.IdempotentRequests;
import io.skep.adapter.rest.http.Problems;
import io.skep.cli.Terminal;
import io.skep.domain.access.MaskedVariables;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.MaskGuard;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.harness.ClusterSpec;
import io.skep.http.BodyLimit;
import io.skep.http.BrowserGuard;
import io.skep.http.HttpServer;
import io.skep.http.ServerLimits;
import io.skep.port.in.Access;
import io.skep.port.in.TenantScope;
import io.skep.port.in.session.NoSessions;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/// A broker with three partitions in this JVM, whose REST API a test calls as any [Caller] it
/// likes. With `-Dskep.postgres.url=` what has ended moves to that database at once.
final class BrokerWithCallers implements AutoCloseable {
  static final String POSTGRES = System.getProperty("skep.postgres.url");

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /// The entries that REST routes have written for successful calls. They are not in the audit log.
  final List<Act> audited = new CopyOnWriteArrayList<>();

  /// A request names its caller by the index here.
  private final List<Caller> callers = new CopyOnWriteArrayList<>();

  private final Map<Caller, MaskGuard> masks = new ConcurrentHashMap<>();
  private final Set<Caller> revealing = ConcurrentHashMap.newKeySet();
  private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final InJvmCluster cluster;
  private final HttpServer server;

  record Answer(String call, int status, String body) {
    /// Of an answer that has to be a success.
    JsonNode json() {
      if (status / 100 != 2) throw new AssertionError("Expected a success, but it is " + this);
      try {
        return JSON.readTree(body);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    List<JsonNode> items() {
      var items = new ArrayList<JsonNode>();
      json().get("items").forEach(items::add);
      return items;
    }
  }

  /// @param more settings, as `key=value`
  BrokerWithCallers(Path directory, String... more) throws IOException {
    this(ClusterSpec.in(directory).inMemory().with(more));
  }

  /// Any cluster, whose first broker is called.
  BrokerWithCallers(ClusterSpec spec) throws IOException {
    this(spec, POSTGRES);
  }

  /// @param postgres the URL of a database, `null` for none
  BrokerWithCallers(ClusterSpec spec, String postgres) throws IOException {
    if (postgres != null)
      spec =
          spec.with(
              "skep.broker.history.keepInstances=0",
              "skep.broker.history.postgres.url=" + postgres);
    cluster = new InJvmCluster(spec).start();
    BrokerComponent broker = cluster.component(0);
    var dispatcher =
        new Dispatcher(
            broker.rest().get()::routes,
            new Listed(),
            NoSessions::new,
            new BrowserGuard(List.of(), ""),
            broker.gateway().room(),
            new IdempotentRequests(broker.gateway(), Problems::ofFailure),
            List.of());
    var limits =
        new ServerLimits(
            100, 1 << 14, 1 << 14, new BodyLimit(1 << 20, "", 400), 1 << 24, PATIENCE, PATIENCE);
    server = new HttpServer(loop, new AdaptiveRecvByteBufAllocator(), dispatcher, limits, "", null);
    server.start("127.0.0.1", 0);
  }

  private final class Listed implements Access {
    @Override
    public boolean isOpen() {
      return false;
    }

    @Override
    public boolean usesPermissions() {
      return true;
    }

    @Override
    public TenantScope tenants(Caller caller) {
      TenantScope scope =
          caller.tenants().isEmpty() ? TenantScope.OFF : new TenantScope(true, caller.tenants());
      Caller withoutTool = caller.through("");
      MaskGuard guard = masks.getOrDefault(withoutTool, MaskGuard.NONE);
      return (revealing.contains(withoutTool) ? scope : scope.masking(guard.personal()))
          .guarding(guard);
    }

    @Override
    public void succeeded(Caller caller, List<Act> acts, Runnable then) {
      audited.addAll(acts);
      then.run();
    }

    @Override
    public void identify(String authorization, Listener listener) {
      listener.identified(callers.get(Integer.parseInt(authorization.replace("Bearer ", ""))));
    }
  }

  InJvmCluster cluster() {
    return cluster;
  }

  Api as(Caller caller, MaskedVariables masked) {
    return as(caller, new MaskGuard(masked, MaskGuard.Overwrite.ALLOW));
  }

  /// As a caller who sees the values of these masked variables.
  Api revealing(Caller caller, MaskedVariables masked) {
    revealing.add(caller);
    return as(caller, masked);
  }

  Api as(Caller caller, MaskGuard guard) {
    masks.put(caller, guard);
    return as(caller);
  }

  Api as(Caller caller) {
    callers.add(caller);
    return new Api(callers.size() - 1, null);
  }

  /// The calls of one caller. Paths are below `/v2/` unless they begin with a slash, and bodies
  /// have ' for ".
  final class Api {
    private final int caller;

    /// `null` if the calls have none.
    private final String idempotencyKey;

    private Api(int caller, String idempotencyKey) {
      this.caller = caller;
      this.idempotencyKey = idempotencyKey;
    }

    Api withKey(String key) {
      return new Api(caller, key);
    }

    Answer get(String path) {
      return send("GET", path, null, null);
    }

    Answer post(String path, String body) {
      return send("POST", path, "application/json", body.replace('\'', '"'));
    }

    /// Runs the command line.
    ///
    /// @return the exit code, a line break, and all that it has printed
    String skep(String... arguments) {
      var printed = new StringWriter();
      var both = new PrintWriter(printed);
      var variables =
          Map.of(
              "SKEP_ADDRESS",
              "http://127.0.0.1:" + server.port(),
              "SKEP_TOKEN",
              Integer.toString(caller));
      return Terminal.run(both, both, variables, List.of(arguments)) + "\n" + printed;
    }

    Answer put(String path, String body) {
      return send("PUT", path, "application/json", body.replace('\'', '"'));
    }

    Answer delete(String path) {
      return send("DELETE", path, null, null);
    }

    Answer mcp(String message) {
      return post("/mcp/cluster", message);
    }

    Answer search(String entity, String filter) {
      return post(entity + "/search", "{'filter':%s,'page':{'limit':1000}}".formatted(filter));
    }

    /// @param files contents by name
    Answer upload(String path, String part, Map<String, String> files) {
      // As with real clients, each request has its own boundary.
      String boundary = UUID.randomUUID().toString();
      var form = new StringBuilder();
      files.forEach(
          (name, content) ->
              form.append(
                  "--%s\r\ncontent-disposition: form-data; name=\"%s\"; filename=\"%s\"\r\n\r\n%s\r\n"
                      .formatted(boundary, part, name, content)));
      String type = "multipart/form-data; boundary=" + boundary;
      return send("POST", path, type, form + "--" + boundary + "--\r\n");
    }

    private Answer send(String method, String path, String type, String body) {
      try {
        String root = path.startsWith("/") ? "" : "/v2/";
        // Webhooks have no caller, and only the broker's own server has them.
        int port = path.startsWith("/inbound/") ? cluster.restPort(0) : server.port();
        URI address = URI.create("http://127.0.0.1:" + port + root + path);
        var call = (HttpURLConnection) address.toURL().openConnection(Proxy.NO_PROXY);
        call.setRequestMethod(method);
        call.setReadTimeout((int) PATIENCE.toMillis());
        call.setRequestProperty("authorization", Integer.toString(caller));
        if (idempotencyKey != null) call.setRequestProperty("Idempotency-Key", idempotencyKey);
        if (body != null) {
          call.setRequestProperty("content-type", type);
          call.setDoOutput(true);
          try (OutputStream out = call.getOutputStream()) {
            out.write(body.getBytes(UTF_8));
          }
        }
        int status = call.getResponseCode();
        try (InputStream in = status < 400 ? call.getInputStream() : call.getErrorStream()) {
          return new Answer(method + " " + path, status, new String(in.readAllBytes(), UTF_8));
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  @Override
  public void close() {
    server.stop();
    loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
    cluster.close();
  }
}
