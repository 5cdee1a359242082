package io.skep.adapter.rest;

import dagger.Lazy;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.RecvByteBufAllocator;
import io.skep.adapter.rest.http.Dispatcher;
import io.skep.adapter.rest.http.IdempotentRequests;
import io.skep.adapter.rest.http.Problems;
import io.skep.adapter.rest.http.RestSettings;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.http.BodyLimit;
import io.skep.http.BrowserGuard;
import io.skep.http.HttpServer;
import io.skep.http.Mount;
import io.skep.http.ServerLimits;
import io.skep.port.in.Access;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.session.Sessions;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Listens for clients of the REST API and for the console's browsers.
@Singleton
public final class RestServer {
  private static final Logger LOG = LoggerFactory.getLogger(RestServer.class);
  private static final long LOOK_MS = 20;
  private static final int MAX_LINE_BYTES = 16 * 1024;
  private static final int MAX_HEADER_BYTES = 64 * 1024;

  /// Long enough for a mobile line that drops out for a moment.
  private static final Duration GRACE = Duration.ofSeconds(20);

  private final RestSettings settings;
  private final EventLoopGroup loops;
  private final RecvByteBufAllocator reads;
  private final Lazy<RouteTable> routes;
  private final CommandGateway commands;
  private final Access access;
  private final Lazy<Sessions> sessions;
  private final Set<Mount> mounts;

  /// What runs between [#start] and [#stop], else `null`.
  private @Nullable HttpServer running;

  @Inject
  RestServer(
      RestSettings settings,
      EventLoopGroup loops,
      RecvByteBufAllocator reads,
      Lazy<RouteTable> routes,
      CommandGateway commands,
      Access access,
      Lazy<Sessions> sessions,
      Set<Mount> mounts) {
    this.mounts = mounts;
    this.sessions = sessions;
    this.settings = settings;
    this.loops = loops;
    this.reads = reads;
    this.routes = routes;
    this.commands = commands;
    this.access = access;
  }

  /// Binds the port and starts serving. Does nothing if the server is running or disabled. If the
  /// port was not configured explicitly and another program uses it, logs that and does not serve.
  ///
  /// @throws UncheckedIOException if the port cannot be bound; the message names it and its key
  public synchronized void start() {
    if (running != null || !settings.enabled()) return;
    var browsers =
        new BrowserGuard(
            settings.allowedHosts(), "if that name is yours, add it to " + RestSettings.HOSTS_KEY);
    var server =
        new HttpServer(
            loops,
            reads,
            Mount.over(
                new Dispatcher(
                    routes::get,
                    access,
                    sessions::get,
                    browsers,
                    commands.room(),
                    new IdempotentRequests(commands, Problems::ofFailure),
                    settings.strictUserAgents()),
                mounts),
            limits(),
            settings.contextPath(),
            settings.credentials() == null ? null : settings.credentials().keyManager());
    try {
      server.start(settings.host(), settings.port());
      running = server;
    } catch (BindException e) {
      if (settings.portIsChosen()) throw cannotListen(e);
      LOG.warn(
          "The REST API and the console are not available: port {} is used by another program. Set {} to a free port",
          settings.port(),
          RestSettings.PORT_KEY);
    } catch (IOException e) {
      throw cannotListen(e);
    }
  }

  private ServerLimits limits() {
    return new ServerLimits(
        settings.maxConnections(),
        MAX_LINE_BYTES,
        MAX_HEADER_BYTES,
        new BodyLimit(settings.maxBodyBytes(), RestSettings.BODY_KEY, 400),
        settings.maxBytes(),
        settings.idleTimeout(),
        GRACE);
  }

  private UncheckedIOException cannotListen(IOException cause) {
    return new UncheckedIOException(
        "Expected to listen for REST clients on %s:%d (%s), but: %s"
            .formatted(settings.host(), settings.port(), RestSettings.PORT_KEY, cause.getMessage()),
        cause);
  }

  /// Stops the server: refuses new requests, ends those that wait for jobs, gives the others the
  /// grace period, and then responds to those still waiting. Does nothing if it is not running.
  public synchronized void stop() {
    if (running == null) return;
    running.refuseMore();
    if (!isIdleWithin(running, settings.stopGrace().toMillis())) {
      // Clients that are cut off would assume that a command did not run, although it may have.
      commands.giveUp();
      isIdleWithin(running, 1_000);
    }
    running.stop();
    running = null;
  }

  private static boolean isIdleWithin(HttpServer server, long ms) {
    try {
      for (long left = ms; server.isBusy(); left -= LOOK_MS) {
        if (left <= 0) return false;
        Thread.sleep(LOOK_MS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
    return true;
  }

  /// What it answers, made on the first call or request.
  public RouteTable routes() {
    return routes.get();
  }

  /// Whether clients are served.
  public synchronized boolean isRunning() {
    return running != null;
  }

  /// The port it listens on: the one that was taken if any would do.
  public synchronized int port() {
    return running == null ? settings.port() : running.port();
  }
}
