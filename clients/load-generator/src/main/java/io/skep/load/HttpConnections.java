package io.skep.load;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.grpc.Status;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.pool.AbstractChannelPoolHandler;
import io.netty.channel.pool.FixedChannelPool;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.util.AttributeKey;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import io.skep.load.Options.Target;
import javax.net.ssl.SSLException;

/// Connections of HTTP/1.1 that stay open. Each carries one request at a time; further requests
/// wait for one that is free.
final class HttpConnections implements AutoCloseable {
  private static final AttributeKey<Promise<Response>> OPEN =
      AttributeKey.valueOf("skep.load.open");

  /// @param body is not changed by anybody
  @SuppressWarnings("ArrayRecordComponent")
  record Request(HttpMethod method, String path, String contentType, byte[] body) {}

  @SuppressWarnings("ArrayRecordComponent")
  record Response(int status, byte[] body) {}

  private final Target target;
  private final EventLoop loop;
  private final String authorization;
  private final SslContext tls;
  private final FixedChannelPool pool;

  /// @param most connections at a time
  HttpConnections(Target target, EventLoop loop, int most) {
    this.target = target;
    this.loop = loop;
    authorization = target.user() == null ? null : Gateway.authorization(target);
    tls = target.tls() ? tls(target) : null;
    var bootstrap =
        new Bootstrap()
            .group(loop)
            .channel(NioSocketChannel.class)
            .option(
                ChannelOption.CONNECT_TIMEOUT_MILLIS,
                (int) SECONDS.toMillis(Gateway.CONNECT_TIMEOUT_S))
            .remoteAddress(target.host(), target.port());
    pool = new FixedChannelPool(bootstrap, new Equipment(), most);
  }

  private static SslContext tls(Target target) {
    try {
      var context = SslContextBuilder.forClient().endpointIdentificationAlgorithm("HTTPS");
      if (target.certificates() != null) context.trustManager(target.certificates().toFile());
      return context.build();
    } catch (SSLException | IllegalArgumentException e) {
      throw Gateway.noCertificates(target, e);
    }
  }

  /// Sends a request as soon as a connection is free.
  ///
  /// @param timeoutMs counted from when the request has a connection
  /// @return fails with a [io.grpc.StatusRuntimeException] if there is no response; notifies its
  ///   listeners on the event loop
  Future<Response> send(Request request, long timeoutMs) {
    Promise<Response> answer = loop.newPromise();
    Future<Channel> connection = pool.acquire();
    connection.addListener(
        _ -> {
          if (connection.isSuccess()) send(request, timeoutMs, connection.getNow(), answer);
          else answer.tryFailure(unavailable(connection.cause()));
        });
    return answer;
  }

  private void send(Request request, long timeoutMs, Channel channel, Promise<Response> answer) {
    channel.attr(OPEN).set(answer);
    Future<?> timeout =
        loop.schedule(
            () ->
                fail(
                    channel,
                    Status.DEADLINE_EXCEEDED
                        .withDescription("no answer in " + timeoutMs + " ms")
                        .asRuntimeException()),
            timeoutMs,
            MILLISECONDS);
    answer.addListener(_ -> timeout.cancel(false));
    channel
        .writeAndFlush(message(request))
        .addListener(ChannelFutureListener.FIRE_EXCEPTION_ON_FAILURE);
  }

  private FullHttpRequest message(Request request) {
    var message =
        new DefaultFullHttpRequest(
            HttpVersion.HTTP_1_1,
            request.method(),
            request.path(),
            Unpooled.wrappedBuffer(request.body()));
    message
        .headers()
        .set(HttpHeaderNames.HOST, target.address())
        .set(HttpHeaderNames.ACCEPT, "application/json, application/problem+json")
        .set(HttpHeaderNames.CONTENT_TYPE, request.contentType())
        .setInt(HttpHeaderNames.CONTENT_LENGTH, request.body().length);
    if (authorization != null) message.headers().set(HttpHeaderNames.AUTHORIZATION, authorization);
    if (target.sendsKeys()
        && !request.path().equals("/v2/jobs/activation")
        && !request.path().endsWith("/search"))
      message.headers().set("idempotency-key", Gateway.newKey());
    return message;
  }

  /// Frees the connection before anybody hears of the answer: who does may send the next request.
  private Promise<Response> release(Channel channel) {
    Promise<Response> answer = channel.attr(OPEN).getAndSet(null);
    if (answer == null) return null;
    var _ = pool.release(channel);
    return answer;
  }

  private void fail(Channel channel, RuntimeException failure) {
    var _ = channel.close();
    Promise<Response> answer = release(channel);
    if (answer != null) answer.tryFailure(failure);
  }

  private static RuntimeException unavailable(Throwable cause) {
    return Status.UNAVAILABLE.withDescription("no answer").withCause(cause).asRuntimeException();
  }

  private final class Equipment extends AbstractChannelPoolHandler {
    @Override
    public void channelCreated(Channel channel) {
      if (tls != null) {
        channel.pipeline().addLast(tls.newHandler(channel.alloc(), target.host(), target.port()));
      }
      channel
          .pipeline()
          .addLast(
              new HttpClientCodec(),
              new HttpObjectAggregator(Gateway.MAX_MESSAGE_BYTES),
              new Answers());
    }
  }

  private final class Answers extends SimpleChannelInboundHandler<FullHttpResponse> {
    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpResponse response) {
      if (response.decoderResult().isFailure()) {
        exceptionCaught(context, response.decoderResult().cause());
        return;
      }
      Channel channel = context.channel();
      if (!HttpUtil.isKeepAlive(response)) {
        var _ = channel.close();
      }
      Promise<Response> answer = release(channel);
      if (answer == null) return;
      answer.trySuccess(
          new Response(response.status().code(), ByteBufUtil.getBytes(response.content())));
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      fail(
          context.channel(),
          Status.UNAVAILABLE.withDescription("the connection was closed").asRuntimeException());
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      fail(context.channel(), unavailable(cause));
    }
  }

  /// Those that carry a request are closed with the event loop.
  @Override
  public void close() {
    pool.close();
  }
}
