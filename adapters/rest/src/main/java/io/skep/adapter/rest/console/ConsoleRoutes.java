package io.skep.adapter.rest.console;

import static io.skep.adapter.rest.http.Handler.now;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.rest.dev.FolderRoutes;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RestSettings;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Serves the console: `index.html` at `/`, all else below `/console/`. Files are read from the
/// class path when they are first asked for.
public final class ConsoleRoutes implements RouteTable.Source {
  /// Nothing but the files that the console is made of: no path that leaves its folder.
  private static final Pattern NAME =
      Pattern.compile("([a-z0-9-]+/)*[\\w-]+(\\.[\\w-]+)*\\.(html|js|css|svg|png|woff2?|ttf)");

  /// The page of a build that had no Node.js.
  private static final String LEFT_OUT =
      """
      <!doctype html>
      <html lang="en">
      <meta name="viewport" content="width=device-width, initial-scale=1">
      <meta name="color-scheme" content="light dark">
      <title>Skep</title>
      <h1>Skep was built without its console</h1>
      <p>The APIs and the command <code>skep</code> work. For the console, install Node.js 26 or newer with npm, run
      <code>bin/build</code> or <code>bin/install</code> in Skep's sources, and start Skep again.</p>
      </html>
      """;

  private final Map<String, ConsoleFile> files = new ConcurrentHashMap<>();

  private final List<String> formHosts;
  private final String policy;
  private final String folder;
  private final @Nullable String manual;

  @Inject
  ConsoleRoutes(RestSettings settings, ManualRoutes manual) {
    this(settings.formHosts(), "/console/", manual.startPage());
  }

  ConsoleRoutes(List<String> formHosts) {
    this(formHosts, "/console/", null);
  }

  /// @param folder of the files in the class path, with a slash at both ends
  /// @param manual the absolute path of the manual's start page, or `null` if there is no manual
  ConsoleRoutes(List<String> formHosts, String folder, @Nullable String manual) {
    this.folder = folder;
    this.manual = manual;
    this.formHosts = formHosts;
    policy = PagePolicy.of(formHosts);
  }

  /// Whether the build includes the console, which needs Node.js.
  public static boolean isBundled() {
    return ConsoleRoutes.class.getResource("/console/index.html") != null;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.OPEN)
        .get("/", now(this::page))
        .get("/console/{file...}", now(request -> file(request.parameter("file"), request)))
        .get("/console/settings.json", now(_ -> settings(table)))
        .get("/operate", now(request -> redirect(request, "/#/")))
        .get("/operate/{page...}", now(request -> redirect(request, "/#/")))
        .get("/operate/processes", now(ConsoleRoutes::process))
        .get("/operate/decisions", now(ConsoleRoutes::decision))
        .get("/operate/decisions/{decisionInstanceId}", now(ConsoleRoutes::evaluation))
        .get("/operate/processes/{processInstanceKey}", now(ConsoleRoutes::instance))
        .get("/tasklist", now(request -> redirect(request, "/#/tasks")))
        .get("/tasklist/processes", now(request -> redirect(request, "/#/processes")))
        .get("/tasklist/{userTaskKey}", now(ConsoleRoutes::task))
        .get("/identity", now(ConsoleRoutes::access))
        .get("/identity/{page...}", now(ConsoleRoutes::access))
        .get("/admin", now(ConsoleRoutes::access))
        .get("/admin/{page...}", now(ConsoleRoutes::access));
  }

  /// The page names its files relative to its own address, which therefore ends with a slash.
  private Response page(Request request) {
    return request.path().isEmpty() ? redirect(request, "/") : file("index.html", request);
  }

  private static Response redirect(Request request, String path) {
    return Response.redirect(request.publicAddress().reference(path));
  }

  /// Where the Modeler links to a process that it has deployed.
  private static Response process(Request request) {
    return redirect(request, "/#/instances" + filter(request, "process", "version", "tenant"));
  }

  /// Where the Modeler links to a decision that it has deployed.
  private static Response decision(Request request) {
    return redirect(
        request,
        filter(request, "name").isEmpty()
            ? "/#/decisions"
            : "/#/decision-definition" + filter(request, "name", "version", "tenant"));
  }

  private static Response evaluation(Request request) {
    return redirect(request, "/#/decision/" + encoded(request.parameter("decisionInstanceId")));
  }

  /// A query with those of the parameters that narrow anything; empty if none does.
  private static String filter(Request request, String... names) {
    var query = new StringJoiner("&", "?", "").setEmptyValue("");
    for (String name : names) {
      String value = request.query(name);
      if (value == null || value.isEmpty()) continue;
      boolean isAny = value.equals("all") && (name.equals("version") || name.equals("tenant"));
      if (!isAny) query.add(name + "=" + encoded(value));
    }
    return query.toString();
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, UTF_8);
  }

  /// Where other tools link to an instance.
  private static Response instance(Request request) {
    return redirect(request, "/#/instance/" + request.key("processInstanceKey"));
  }

  private static Response task(Request request) {
    return redirect(request, "/#/tasks?who=all&task=" + request.key("userTaskKey"));
  }

  private static Response access(Request request) {
    return redirect(request, "/#/access");
  }

  /// The operator's settings for the page, which its content security policy already makes public,
  /// whether this is `skep dev`, and where the manual is.
  private Response settings(RouteTable table) {
    var json = new JsonWriter().open().texts("formHosts", formHosts);
    if (table.routes().stream().anyMatch(route -> route.path().equals(FolderRoutes.FILES)))
      json.bool("hasFolder", true);
    if (manual != null) json.text("manual", manual);
    return Response.json(json.close()).with("cache-control", "no-cache");
  }

  private Response file(String name, Request request) {
    ConsoleFile file =
        NAME.matcher(name).matches() ? files.computeIfAbsent(name, this::read) : null;
    if (file == null)
      throw Problem.notFound("Expected a file of the console, but there is no " + name);
    return file.answer(request, name.startsWith(ConsoleFile.HASHED), policy);
  }

  /// `null` if there is no such file, which is then not remembered.
  private @Nullable ConsoleFile read(String name) {
    try (InputStream in = ConsoleRoutes.class.getResourceAsStream(folder + name)) {
      if (in != null) return ConsoleFile.of(name, in.readAllBytes());
      return name.equals("index.html") ? ConsoleFile.of(name, LEFT_OUT.getBytes(UTF_8)) : null;
    } catch (IOException e) {
      throw new UncheckedIOException("Expected to read the console's file " + name, e);
    }
  }
}
