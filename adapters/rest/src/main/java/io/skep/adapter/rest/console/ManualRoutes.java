package io.skep.adapter.rest.console;

import static io.skep.adapter.rest.http.Handler.now;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RestSettings;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.http.Target;
import io.skep.port.in.access.Operation;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Serves the manual below `/manual/`, from the folder that `packaging/site/build` writes.
public final class ManualRoutes implements RouteTable.Source {
  /// No part of a name is empty, `.` or `..`, so it cannot leave the folder.
  private static final Pattern NAME = Pattern.compile("(?:\\.?[\\w@][\\w@.-]*+(?:/|\\z))*+");

  /// The site's generator writes absolute addresses. They begin with this in place of the context
  /// path, which is not known when the site is built.
  private static final String PLACEHOLDER = "/skep-context-path";

  /// The folder with the examples and other files that pages link to.
  private static final String SOURCES = "source/";

  private static final String INDEX = "index.html";

  /// The whole site is too large for a small heap.
  private static final long MAX_CACHED_BYTES = 8 << 20;

  /// Highlighted code has `style` attributes.
  private static final String POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline';"
          + " img-src 'self' data:; connect-src 'self'; base-uri 'none'; form-action 'none';"
          + " frame-ancestors 'none'";

  private final Path folder;
  private final String contextPath;
  private final Map<String, ConsoleFile> cache = new HashMap<>();
  private long cachedBytes;

  @Inject
  ManualRoutes(RestSettings settings) {
    this(settings.manual(), settings.contextPath());
  }

  ManualRoutes(Path folder, String contextPath) {
    this.folder = folder;
    this.contextPath = Target.prefix(contextPath);
  }

  /// The absolute path of the start page, or `null` if the installation has no manual.
  @Nullable String startPage() {
    return Files.isRegularFile(folder.resolve(INDEX)) ? contextPath + "/manual/" : null;
  }

  @Override
  public void addTo(RouteTable table) {
    table.requiring(Operation.OPEN).get("/manual/{file...}", now(this::answer));
  }

  private Response answer(Request request) {
    String name = request.parameter("file");
    if (!NAME.matcher(name).matches()) throw notFound(name);
    String index = name.isEmpty() ? INDEX : name + "/" + INDEX;
    if (!Files.isRegularFile(folder.resolve(index)))
      return file(name).answer(request, name.startsWith(ConsoleFile.HASHED), POLICY);
    // The links of a folder's page are relative to an address that ends with a slash.
    return request.path().endsWith("/")
        ? file(index).answer(request, false, POLICY)
        : Response.redirect(request.publicAddress().reference(request.path() + "/"));
  }

  private synchronized ConsoleFile file(String name) {
    ConsoleFile file = cache.get(name);
    if (file != null) return file;
    file = read(name);
    if (cachedBytes > MAX_CACHED_BYTES) {
      cache.clear();
      cachedBytes = 0;
    }
    cache.put(name, file);
    cachedBytes += file.bytes().length + file.compressed().length;
    return file;
  }

  private ConsoleFile read(String name) {
    Path path = folder.resolve(name);
    if (!Files.isRegularFile(path)) throw notFound(name);
    try {
      if (name.startsWith(SOURCES)) return ConsoleFile.ofText(Files.readAllBytes(path));
      if (!name.matches(".*\\.(html|js|css)"))
        return ConsoleFile.of(name, Files.readAllBytes(path));
      String text = Files.readString(path).replace(PLACEHOLDER, contextPath);
      return ConsoleFile.of(name, text.getBytes(UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException("Expected to read the manual's file " + name, e);
    }
  }

  private Problem notFound(String name) {
    return Problem.notFound(
        startPage() == null
            ? "This installation has no manual. In a clone, run: packaging/site/build manual"
            : "Expected a file of the manual, but there is no " + name);
  }
}
