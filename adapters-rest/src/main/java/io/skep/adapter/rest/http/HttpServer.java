package io.skep.adapter.rest.http;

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
import io.netty.handler.codec.http.HttpServerKeepAliveHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/// Listens for HTTP connections on event loops that are there already.
public final class HttpServer {
  static final int MAX_LINE_BYTES = 16 * 1024;
  static final int MAX_HEADER_BYTES = 64 * 1024;

  /// Client libraries keep connections for up to 45 s and do not repeat a POST on one that closes
  /// just then, so it takes longer here.
  static final Duration IDLE = Duration.ofMinutes(2);

  private final EventLoopGroup loops;
  private final RecvByteBufAllocator reads;
  private final Dispatcher dispatcher;
  private final BodyLimit limit;
  private final int maxConnections;
  private final RequestRoom room;
  private final SslContext tls;
  private final ChannelGroup connections =
      new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);
  private Channel listener;

  /// @param maxConnections more are closed at once
  /// @param maxBytes how much the bodies of all requests may take together
  /// @param tls `null` for plain text
  public HttpServer(
      EventLoopGroup loops,
      RecvByteBufAllocator reads,
      Dispatcher dispatcher,
      BodyLimit limit,
      int maxConnections,
      long maxBytes,
      SslContext tls) {
    this.loops = loops;
    this.reads = reads;
    this.dispatcher = dispatcher;
    this.limit = limit;
    this.maxConnections = maxConnections;
    this.room = new RequestRoom(maxBytes);
    this.tls = tls;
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
    return ((InetSocketAddress) listener.localAddress()).getPort();
  }

  /// Takes no more connections, and asks for an end of what would take long.
  public void refuseMore() {
    listener.close().awaitUninterruptibly();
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
      if (connections.size() >= maxConnections) {
        var _ = channel.close();
        return;
      }
      var connection = new HttpConnection(dispatcher, limit, room);
      channel.attr(HttpConnection.OF_CHANNEL).set(connection);
      connections.add(channel);
      if (tls != null) channel.pipeline().addLast(tls.newHandler(channel.alloc()));
      channel
          .pipeline()
          .addLast(
              new IdleStateHandler(0, 0, IDLE.toSeconds(), TimeUnit.SECONDS),
              new HttpServerCodec(MAX_LINE_BYTES, MAX_HEADER_BYTES, 64 * 1024),
              new HttpServerKeepAliveHandler(),
              connection);
    }
  }
}
