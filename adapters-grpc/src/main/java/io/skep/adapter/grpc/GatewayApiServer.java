package io.skep.adapter.grpc;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.camunda.zeebe.gateway.protocol.GatewayGrpc;
import io.grpc.BindableService;
import io.grpc.Server;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.skep.crypto.tls.Credentials;
import io.skep.port.in.Access;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.DeploymentWarnings;
import io.skep.port.in.JobActivation;
import io.skep.port.in.JobStreaming;
import io.skep.port.in.ResourceDeletions;
import io.skep.port.in.TopologyQuery;
import io.skep.port.in.query.ResourceHistory;
import io.skep.port.out.GatewayMetrics;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.concurrent.Future;
import javax.net.ssl.SSLException;

/// Listens for clients on the Gateway API.
@Singleton
public final class GatewayApiServer {
  /// How often clients are pinged that say nothing, and how long they may take to answer. One that
  /// hangs, or is cut off without a word, would hold what it has for hours. Callers of job streams
  /// are identified again as often.
  private static final Duration PING = Duration.ofSeconds(30);

  private static final Duration PING_TIMEOUT = Duration.ofSeconds(20);

  /// As for REST. The library's 8 KB are too few for a token with 200 groups.
  private static final int MAX_HEADER_BYTES = 64 * 1024;

  private final GatewayApiSettings settings;
  private final EventLoopGroup loops;
  private final RecvByteBufAllocator reads;
  private final CommandGateway commands;
  private final JobActivation jobs;
  private final JobStreaming streaming;
  private final TopologyQuery topology;
  private final ResourceHistory history;
  private final ResourceDeletions deletions;
  private final DeploymentWarnings warnings;
  private final GatewayMetrics metrics;
  private final Access access;

  /// What runs between [#start] and [#stop], else `null`.
  private Running running;

  private record Running(
      Server server, HealthStatusManager health, GatewayService service, Future<?> looks) {}

  @Inject
  GatewayApiServer(
      GatewayApiSettings settings,
      EventLoopGroup loops,
      RecvByteBufAllocator reads,
      CommandGateway commands,
      JobActivation jobs,
      JobStreaming streaming,
      TopologyQuery topology,
      ResourceHistory history,
      ResourceDeletions deletions,
      DeploymentWarnings warnings,
      GatewayMetrics metrics,
      Access access) {
    this.settings = settings;
    this.loops = loops;
    this.reads = reads;
    this.commands = commands;
    this.jobs = jobs;
    this.streaming = streaming;
    this.topology = topology;
    this.history = history;
    this.deletions = deletions;
    this.warnings = warnings;
    this.metrics = metrics;
    this.access = access;
  }

  /// Binds the port and serves from then on. Does nothing if it serves already.
  ///
  /// @throws UncheckedIOException if the port cannot be bound; the message names it and its key
  public void start() {
    start(PING, PING_TIMEOUT);
  }

  synchronized void start(Duration ping, Duration pingTimeout) {
    if (running != null) return;
    var address = new InetSocketAddress(settings.host(), settings.port());
    if (address.isUnresolved()) throw cannotListen(new UnknownHostException("unknown host"));
    var health = new HealthStatusManager();
    health.setStatus(GatewayGrpc.SERVICE_NAME, ServingStatus.SERVING);
    var open = new OpenCalls(settings.limits(), settings.maxMessageBytes());
    var service =
        new GatewayService(
            commands,
            jobs,
            streaming,
            topology,
            history,
            deletions,
            warnings,
            settings,
            open::isRoomForAnswers);
    var streams = new StreamCallers(access);
    try {
      Server server =
          builder(address, health, service, open, streams)
              .keepAliveTime(ping.toMillis(), MILLISECONDS)
              .keepAliveTimeout(pingTimeout.toMillis(), MILLISECONDS)
              .build()
              .start();
      long ms = ping.toMillis();
      Future<?> looks = loops.scheduleWithFixedDelay(streams::look, ms, ms, MILLISECONDS);
      running = new Running(server, health, service, looks);
    } catch (IOException e) {
      throw cannotListen(e);
    }
  }

  private NettyServerBuilder builder(
      InetSocketAddress address,
      HealthStatusManager health,
      GatewayService service,
      OpenCalls open,
      StreamCallers streams) {
    return withTls(NettyServerBuilder.forAddress(address))
        .bossEventLoopGroup(loops)
        .workerEventLoopGroup(loops)
        .channelType(NioServerSocketChannel.class)
        .withChildOption(ChannelOption.RECVBUF_ALLOCATOR, reads)
        // No handler waits, so there is no need to leave the event loop for them.
        .directExecutor()
        .maxInboundMessageSize(settings.maxMessageBytes())
        .maxInboundMetadataSize(MAX_HEADER_BYTES)
        .permitKeepAliveTime(permittedPingInterval(settings).toMillis(), MILLISECONDS)
        // Some clients in wide use ping without calls, and a server that forbids it cuts them off.
        .permitKeepAliveWithoutCalls(true)
        .intercept(open)
        .intercept(new CallTraces(commands))
        .intercept(new MetadataOptions())
        // The one that is added last comes first: who may not do something takes no room.
        .intercept(new AccessControl(access, streams))
        .addStreamTracerFactory(new CallMetrics(metrics))
        .addService(LongVariables.in(LaterCalls.beside(service)))
        .addService(health.getHealthService())
        .addService(ProtoReflectionServiceV1.newInstance())
        .addService(olderReflection());
  }

  private NettyServerBuilder withTls(NettyServerBuilder builder) {
    Credentials credentials = settings.credentials();
    if (credentials == null) return builder;
    try {
      var context = SslContextBuilder.forServer(credentials.keyManager());
      return builder.sslContext(GrpcSslContexts.configure(context, SslProvider.JDK).build());
    } catch (SSLException e) {
      throw new IllegalStateException(
          "Expected TLS for the Gateway API with %s, but: %s"
              .formatted(credentials, e.getMessage()),
          e);
    }
  }

  /// Tools of a few years ago, and some of today, know no other.
  @SuppressWarnings("deprecation")
  private static BindableService olderReflection() {
    return io.grpc.protobuf.services.ProtoReflectionService.newInstance();
  }

  /// A little less than the interval that clients were promised: their pings do not arrive evenly.
  private static Duration permittedPingInterval(GatewayApiSettings settings) {
    return settings.minKeepAliveInterval().multipliedBy(9).dividedBy(10);
  }

  private UncheckedIOException cannotListen(IOException cause) {
    Throwable root = cause;
    while (root.getCause() != null) root = root.getCause();
    return new UncheckedIOException(
        "Expected to listen for clients on %s:%d (zeebe.gateway.network.host and zeebe.gateway.network.port), but: %s"
            .formatted(settings.host(), settings.port(), root.getMessage()),
        cause);
  }

  /// Stops: says so to health checks, accepts nothing more, ends what waits for jobs, gives the
  /// rest the grace to end, and tells who still waits then. Does nothing if it does not serve.
  public synchronized void stop() {
    if (running == null) return;
    running.looks().cancel(false);
    running.health().enterTerminalState();
    running.server().shutdown();
    running.service().stop();
    try {
      if (!running.server().awaitTermination(settings.stopGrace().toMillis(), MILLISECONDS)) {
        // Cut off, clients would take for not run what may have been.
        commands.giveUp();
        running.server().awaitTermination(1, SECONDS);
      }
      running.server().shutdownNow();
      running.server().awaitTermination(1, SECONDS);
    } catch (InterruptedException e) {
      commands.giveUp();
      running.server().shutdownNow();
      Thread.currentThread().interrupt();
    }
    running = null;
  }

  /// The port it listens on: the one that was taken if any would do.
  public synchronized int port() {
    return running == null ? settings.port() : running.server().getPort();
  }
}
