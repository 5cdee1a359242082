package io.skep.http;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/// Listens for HTTP connections on event loops that are there already.
public final class HttpServer {
  /// A client that takes nothing of its answer for twice as long is cut off.
  private static final int WRITE_SECONDS = 30;

  private final EventLoopGroup loops;
  private final RecvByteBufAllocator reads;
  private final Service service;
  private final ServerLimits limits;
  private final String contextPath;
  private final RequestRoom room;
  private final @Nullable SslContext tls;
  private final ChannelGroup connections;
  private @Nullable Channel listener;

  /// @param contextPath a prefix below which all paths are served as well; empty for none
  /// @param keys for TLS; `null` for plain text
  /// @throws IllegalStateException if the keys are of no use for TLS
  public HttpServer(
      EventLoopGroup loops,
      RecvByteBufAllocator reads,
      Service service,
      ServerLimits limits,
      String contextPath,
      @Nullable KeyManager keys) {
    this.loops = loops;
    this.reads = reads;
    this.service = service;
    this.limits = limits;
    this.contextPath = Target.prefix(contextPath);
    room = new RequestRoom(limits.allBodyBytes());
    tls = keys == null ? null : tls(keys);
    connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);
  }

  private static SslContext tls(KeyManager keys) {
    try {
      return SslContextBuilder.forServer(keys).sslProvider(SslProvider.JDK).build();
    } catch (SSLException e) {
      throw new IllegalStateException("Expected keys for TLS, but: " + e.getMessage(), e);
    }
  }

  /// Binds a port and serves from then on.
  ///
  /// @throws IOException if the port cannot be bound
  public void start(String host, int port) throws IOException {
    var address = new InetSocketAddress(host, port);
    if (address.isUnresolved()) throw new UnknownHostException("unknown host " + host);
    ChannelFuture bound =
        new ServerBootstrap()
            .group(loops)
            .channel(NioServerSocketChannel.class)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childOption(ChannelOption.RECVBUF_ALLOCATOR, reads)
            .childHandler(new Connections())
            .bind(address)
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      Throwable cause = bound.cause();
      throw cause instanceof IOException io ? io : new IOException(cause.getMessage(), cause);
    }
    listener = bound.channel();
  }

  /// The port it listens on.
  public int port() {
    return ((InetSocketAddress) Objects.requireNonNull(listener).localAddress()).getPort();
  }

  /// Takes no more connections, and asks for an end of what would take long.
  public void refuseMore() {
    Objects.requireNonNull(listener).close().awaitUninterruptibly();
    for (Channel channel : connections)
      channel.eventLoop().execute(() -> connection(channel).stop());
  }

  /// Whether any request is in hand. As far as is known: event loops know better.
  public boolean isBusy() {
    return connections.stream().anyMatch(channel -> connection(channel).isBusy());
  }

  private static HttpConnection connection(Channel channel) {
    return channel.attr(HttpConnection.OF_CHANNEL).get();
  }

  /// Closes all connections.
  public void stop() {
    connections.close().awaitUninterruptibly();
  }

  private final class Connections extends ChannelInitializer<SocketChannel> {
    @Override
    protected void initChannel(SocketChannel channel) {
      if (connections.size() >= limits.connections()) {
        var _ = channel.close();
        return;
      }
      var deadline = new ReadDeadline(limits, channel.eventLoop().ticker());
      var peers =
          new RequestHead.Peers(channel.remoteAddress(), channel.localAddress(), tls != null);
      var connection =
          new HttpConnection(
              new Exchange.Setting(
                  channel, peers, deadline, service, contextPath, limits.body(), room));
      channel.attr(HttpConnection.OF_CHANNEL).set(connection);
      connections.add(channel);
      if (tls != null) channel.pipeline().addLast(tls.newHandler(channel.alloc()));
      channel
          .pipeline()
          .addLast(
              deadline,
              new IdleStateHandler(true, 0, WRITE_SECONDS, 0, TimeUnit.SECONDS),
              new HttpServerCodec(limits.lineBytes(), limits.headerBytes(), 64 * 1024),
              connection);
    }
  }
}
