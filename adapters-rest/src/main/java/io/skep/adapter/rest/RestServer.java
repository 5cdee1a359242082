package io.skep.adapter.rest;

import dagger.Lazy;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.skep.adapter.rest.http.BodyLimit;
import io.skep.adapter.rest.http.Dispatcher;
import io.skep.adapter.rest.http.HttpServer;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.port.in.Access;
import io.skep.port.in.CommandGateway;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Listens for clients of the REST API and for the console's browsers.
@Singleton
public final class RestServer {
  private static final Logger LOG = LoggerFactory.getLogger(RestServer.class);
  private static final long LOOK_MS = 20;

  private final RestSettings settings;
  private final EventLoopGroup loops;
  private final RecvByteBufAllocator reads;
  private final Lazy<RouteTable> routes;
  private final CommandGateway commands;
  private final Access access;

  /// What runs between [#start] and [#stop], else `null`.
  private HttpServer running;

  @Inject
  RestServer(
      RestSettings settings,
      EventLoopGroup loops,
      RecvByteBufAllocator reads,
      Lazy<RouteTable> routes,
      CommandGateway commands,
      Access access) {
    this.settings = settings;
    this.loops = loops;
    this.reads = reads;
    this.routes = routes;
    this.commands = commands;
    this.access = access;
  }

  /// Binds the port and serves from then on. Does nothing if it serves already, or if it is
  /// switched off. If another program has a port that nobody asked for, logs that and does without.
  ///
  /// @throws UncheckedIOException if the port cannot be bound; the message names it and its key
  public synchronized void start() {
    if (running != null || !settings.enabled()) return;
    var server =
        new HttpServer(
            loops,
            reads,
            new Dispatcher(routes::get, access),
            new BodyLimit(settings.maxBodyBytes(), RestSettings.BODY_KEY),
            settings.maxConnections(),
            settings.maxBytes(),
            tls());
    try {
      server.start(settings.host(), settings.port());
      running = server;
    } catch (BindException e) {
      if (settings.portIsChosen()) throw cannotListen(e);
      LOG.warn(
          "There is no REST API and no console: port {} is taken by another program. Set {} to a port that is free",
          settings.port(),
          RestSettings.PORT_KEY);
    } catch (IOException e) {
      throw cannotListen(e);
    }
  }

  private SslContext tls() {
    if (settings.credentials() == null) return null;
    try {
      return SslContextBuilder.forServer(settings.credentials().keyManager())
          .sslProvider(SslProvider.JDK)
          .build();
    } catch (SSLException e) {
      throw new IllegalStateException(
          "Expected TLS for the REST API with %s, but: %s"
              .formatted(settings.credentials(), e.getMessage()),
          e);
    }
  }

  private UncheckedIOException cannotListen(IOException cause) {
    return new UncheckedIOException(
        "Expected to listen for REST clients on %s:%d (%s), but: %s"
            .formatted(settings.host(), settings.port(), RestSettings.PORT_KEY, cause.getMessage()),
        cause);
  }

  /// Stops: accepts nothing more, ends what waits for jobs, gives the rest the grace to end, and
  /// tells who still waits then. Does nothing if it does not serve.
  public synchronized void stop() {
    if (running == null) return;
    running.refuseMore();
    if (!isIdleWithin(settings.stopGrace().toMillis())) {
      // Cut off, clients would take for not run what may have been.
      commands.giveUp();
      isIdleWithin(1_000);
    }
    running.stop();
    running = null;
  }

  private boolean isIdleWithin(long ms) {
    try {
      for (long left = ms; running.isBusy(); left -= LOOK_MS) {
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
