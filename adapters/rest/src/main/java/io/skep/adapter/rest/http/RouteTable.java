package io.skep.adapter.rest.http;

import io.skep.domain.engine.kernel.audit.AuditAction;
import io.skep.http.Problem;
import io.skep.http.Target;
import io.skep.port.in.access.Auditing;
import io.skep.port.in.access.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/// Finds the handler for a request's method and path. A path such as `/v2/jobs/{jobKey}` has names
/// for what may stand there; `{rest...}` at its end takes all that follows. What is written out
/// goes before what has a name, however they were added. `{key.digits}` takes only digits, and goes
/// before other names.
public final class RouteTable {
  private static final String DIGITS = ".digits}";
  private static final List<Decorator> DECORATORS =
      ServiceLoader.load(Decorator.class).stream().map(ServiceLoader.Provider::get).toList();

  private final List<Route> routes = new ArrayList<>();
  private final Node root = new Node();
  private final List<Deferred> deferred = new ArrayList<>();
  private @Nullable Route fallback;

  /// Adds routes when the first request comes.
  @FunctionalInterface
  public interface Source {
    void addTo(RouteTable table);
  }

  /// Wraps the handler of each route. Only tests provide one, to validate the responses.
  public interface Decorator {
    Handler decorate(String method, String path, Handler handler);
  }

  /// One call.
  ///
  /// @param method such as `GET`
  /// @param isBuilt whether it does more than to say that it is not there
  /// @param sendsOneCommand whether the handler is a [OneCommandHandler], or decorates one
  public record Route(
      String method,
      String path,
      Operation operation,
      Handler handler,
      boolean isBuilt,
      boolean sendsOneCommand) {

    /// A route without a [OneCommandHandler].
    public Route(
        String method, String path, Operation operation, Handler handler, boolean isBuilt) {
      this(method, path, operation, handler, isBuilt, false);
    }
  }

  /// A route and what stands in the path for its names.
  record Match(Route route, Map<String, String> parameters) {}

  /// What a path leads to, by one piece after the other.
  private static final class Node {
    final Map<String, Node> written = new LinkedHashMap<>();
    final Map<String, Route> byMethod = new LinkedHashMap<>();
    @Nullable Node digits;
    @Nullable Node named;
    @Nullable Node rest;
  }

  /// Routes that are made when the first request for one of them comes.
  private static final class Deferred {
    final List<String[]> prefixes;
    private final Source source;
    private @Nullable RouteTable table;

    Deferred(List<String[]> prefixes, Source source) {
      this.prefixes = prefixes;
      this.source = source;
    }

    boolean takes(String[] pieces) {
      for (int i = 0; i < prefixes.size(); i++) {
        String[] prefix = prefixes.get(i);
        int length = prefix.length;
        if (pieces.length >= length && Arrays.equals(pieces, 0, length, prefix, 0, length))
          return true;
      }
      return false;
    }

    synchronized RouteTable table() {
      if (table == null) {
        var made = new RouteTable();
        source.addTo(made);
        table = made;
      }
      return table;
    }
  }

  /// Leaves all paths at and below some prefixes to a source, which is not asked for its routes
  /// before the first request for such a path comes.
  ///
  /// @param prefixes such as `/v1`
  public void defer(List<String> prefixes, Source source) {
    deferred.add(new Deferred(prefixes.stream().map(RouteTable::pieces).toList(), source));
  }

  /// The routes that [#routes] leaves out. Makes them if no request has.
  public List<Route> deferredRoutes() {
    return deferred.stream().flatMap(each -> each.table().routes().stream()).toList();
  }

  /// The only way to add routes, so that none is without a permission.
  public Routes requiring(Operation operation) {
    return new Routes(operation);
  }

  /// Adds routes that need the same permission.
  public final class Routes {
    private final Operation operation;

    private Routes(Operation operation) {
      this.operation = operation;
    }

    /// For the routes that follow.
    public Routes requiring(Operation other) {
      return new Routes(other);
    }

    public Routes get(String path, Handler handler) {
      return built("GET", path, handler);
    }

    public Routes post(String path, Handler handler) {
      return built("POST", path, handler);
    }

    public Routes put(String path, Handler handler) {
      return built("PUT", path, handler);
    }

    public Routes patch(String path, Handler handler) {
      return built("PATCH", path, handler);
    }

    public Routes delete(String path, Handler handler) {
      return built("DELETE", path, handler);
    }

    /// A call of the API that is not here: it says so by its name, and what to do instead.
    public Routes notBuilt(String method, String path, String instead) {
      Handler handler =
          (request, _) -> {
            throw new Problem(
                501,
                "NOT_IMPLEMENTED",
                "%s %s is not supported. %s".formatted(method, request.path(), instead));
          };
      add(new Route(method, path, operation, handler, false));
      return this;
    }

    /// The same where there is no other way to the same end.
    public Routes notBuilt(String method, String path) {
      Handler handler =
          (request, _) -> {
            throw Problem.notBuilt(method, request.path());
          };
      add(new Route(method, path, operation, handler, false));
      return this;
    }

    /// Handles all calls for which the table has no route, in place of 404 and 405.
    public void fallback(Handler handler) {
      fallback = new Route("", "", operation, handler, false);
    }

    /// A route of another table, at another path with the same names in it.
    public Routes alias(String path, Route route) {
      return built(route.method(), path, route.handler(), route.sendsOneCommand());
    }

    private Routes built(String method, String path, Handler handler) {
      Handler audited =
          Auditing.of(operation) instanceof Auditing.ByGateway(AuditAction action)
              ? new AuditedHandler(handler, action)
              : handler;
      return built(method, path, audited, handler instanceof OneCommandHandler);
    }

    private Routes built(String method, String path, Handler handler, boolean sendsOneCommand) {
      for (Decorator each : DECORATORS) handler = each.decorate(method, path, handler);
      add(new Route(method, path, operation, handler, true, sendsOneCommand));
      return this;
    }
  }

  private void add(Route route) {
    Node node = root;
    for (String piece : pieces(route.path())) {
      if (piece.endsWith("...}")) {
        if (node.rest == null) node.rest = new Node();
        node = node.rest;
      } else if (piece.endsWith(DIGITS)) {
        if (node.digits == null) node.digits = new Node();
        node = node.digits;
      } else if (piece.startsWith("{")) {
        if (node.named == null) node.named = new Node();
        node = node.named;
      } else {
        node = node.written.computeIfAbsent(piece, _ -> new Node());
      }
    }
    if (node.byMethod.putIfAbsent(route.method(), route) != null) {
      throw new IllegalStateException(
          "Expected one handler for %s %s, but there are two"
              .formatted(route.method(), route.path()));
    }
    routes.add(route);
  }

  /// All of them but the deferred ones.
  public List<Route> routes() {
    return List.copyOf(routes);
  }

  /// @throws Problem if the path is malformed, there is nothing there, or nothing for this method
  Match find(String method, Target target) {
    String[] pieces = PhysicalTenant.within(target.segments()).toArray(String[]::new);
    for (int i = 0; i < deferred.size(); i++)
      if (deferred.get(i).takes(pieces)) return deferred.get(i).table().find(method, target);
    var allowed = new ArrayList<String>();
    Route route = find(root, pieces, 0, method, allowed);
    if (route != null) return new Match(route, parameters(route, pieces));
    if (fallback != null) return new Match(fallback, Map.of());
    String path = target.decodedPath();
    if (allowed.isEmpty()) {
      throw Problem.notFound("Expected an endpoint of this API, but there is none at " + path);
    }
    throw new Problem(
            405,
            "METHOD_NOT_ALLOWED",
            "Expected %s at %s, but it is %s".formatted(String.join(" or ", allowed), path, method))
        .with(
            "allow",
            String.join(", ", allowed.stream().distinct().toList()).replace("GET", "GET, HEAD"));
  }

  /// @param allowed takes the methods of routes with this path
  private static @Nullable Route find(
      Node node, String[] pieces, int at, String method, List<String> allowed) {
    Route found = null;
    if (at == pieces.length) {
      found = node.byMethod.get(method);
      if (found == null) allowed.addAll(node.byMethod.keySet());
    } else {
      Node next = node.written.get(pieces[at]);
      if (next != null) found = find(next, pieces, at + 1, method, allowed);
      if (found == null && node.digits != null && isDigits(pieces[at]))
        found = find(node.digits, pieces, at + 1, method, allowed);
      if (found == null && node.named != null)
        found = find(node.named, pieces, at + 1, method, allowed);
    }
    // A path that exists for another method does not fall through to a wildcard route.
    if (found == null && node.rest != null && allowed.isEmpty())
      found = find(node.rest, pieces, pieces.length, method, new ArrayList<>());
    return found;
  }

  private static boolean isDigits(String piece) {
    return !piece.isEmpty() && piece.chars().allMatch(c -> c >= '0' && c <= '9');
  }

  private static Map<String, String> parameters(Route route, String[] pieces) {
    var parameters = new LinkedHashMap<String, String>();
    String[] names = pieces(route.path());
    for (int i = 0; i < names.length; i++) {
      String name = names[i];
      if (name.endsWith("...}")) {
        var rest = List.of(pieces).subList(i, pieces.length);
        parameters.put(name.substring(1, name.length() - 4), String.join("/", rest));
      } else if (name.endsWith(DIGITS)) {
        parameters.put(name.substring(1, name.length() - DIGITS.length()), pieces[i]);
      } else if (name.startsWith("{")) {
        parameters.put(name.substring(1, name.length() - 1), pieces[i]);
      }
    }
    return parameters;
  }

  /// Without the slash at the beginning, nor one at the end.
  private static String[] pieces(String path) {
    int from = path.startsWith("/") ? 1 : 0;
    int to = path.length() > from && path.endsWith("/") ? path.length() - 1 : path.length();
    return from >= to ? new String[0] : path.substring(from, to).split("/", -1);
  }
}
