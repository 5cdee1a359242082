package io.skep.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.skep.domain.limit.LimitExceededException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The pending response to a request, which is sent at most once.
final class PendingAnswer implements Client {
  private static final Logger LOG = LoggerFactory.getLogger(PendingAnswer.class);

  private final Channel channel;
  private final RequestHead request;
  private final Service service;
  private final boolean headOnly;
  private final Runnable onSent;

  /// `null` if no listener is registered, or once it is no longer needed.
  private @Nullable Runnable onGone;

  private @Nullable Runnable onStop;
  private boolean begun;
  private boolean gone;
  private boolean stopping;
  private volatile boolean closes;
  private volatile boolean isStream;
  private boolean compresses;
  private boolean isUnreadable;

  /// @param service describes problems
  /// @param onSent run on the event loop when the client has the answer
  PendingAnswer(Channel channel, RequestHead request, Service service, Runnable onSent) {
    this.channel = channel;
    this.request = request;
    this.service = service;
    this.headOnly = request.method().equals("HEAD");
    this.onSent = onSent;
  }

  /// It is the last one on its connection.
  void closing() {
    closes = true;
  }

  /// It is compressed if that pays and the client takes it.
  void compressing() {
    compresses = true;
  }

  /// The head is not what the client sent, which is no HTTP.
  void unreadable() {
    isUnreadable = true;
  }

  boolean closes() {
    return closes;
  }

  @Override
  public void answer(Response plain) {
    if (!begin()) return;
    boolean isCompressed =
        compresses && Gzip.pays(plain) && Gzip.isAccepted(request.header("accept-encoding"));
    Response response = isCompressed ? Gzip.of(plain) : plain;
    var message =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1,
            HttpResponseStatus.valueOf(response.status()),
            headOnly ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(response.body()));
    describe(response, response.body().length, message.headers());
    send(message);
  }

  private void describe(Response response, long length, HttpHeaders headers) {
    if (response.contentType() != null)
      headers.set(HttpHeaderNames.CONTENT_TYPE, response.contentType());
    if (response.status() != 204 && response.status() != 304)
      headers.set(HttpHeaderNames.CONTENT_LENGTH, length);
    for (var header : response.headers().entrySet()) {
      if (header.getKey().equals(Response.COOKIES))
        headers.set(Response.COOKIES, header.getValue().lines().toList());
      else headers.set(header.getKey(), header.getValue());
    }
    describeConnection(headers);
  }

  private void describeConnection(HttpHeaders headers) {
    if (closes) headers.set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
    else if (request.isHttp10())
      headers.set(HttpHeaderNames.CONNECTION, HttpHeaderValues.KEEP_ALIVE);
  }

  @Override
  public void answer(Response first, long length, Supplier<byte @Nullable []> rest) {
    if (first.body().length == length) {
      answer(first);
      return;
    }
    if (!begin()) return;
    var head =
        new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(first.status()));
    describe(first, length, head.headers());
    var _ = channel.write(head);
    boolean isWhole = false;
    try {
      for (byte[] piece = headOnly ? null : first.body(); piece != null; ) {
        ChannelFuture sent =
            channel.writeAndFlush(new DefaultHttpContent(Unpooled.wrappedBuffer(piece)));
        piece = rest.get();
        if (!sent.awaitUninterruptibly().isSuccess()) return;
      }
      isWhole = true;
      send(LastHttpContent.EMPTY_LAST_CONTENT);
    } finally {
      if (!isWhole) {
        var _ = channel.close();
      }
    }
  }

  @Override
  public void fail(RuntimeException failure) {
    String path = isUnreadable ? "" : request.target().contextPath() + request.target().path();
    Problem problem = problem(failure, path).readableBy(request.header("user-agent"));
    Response response = service.adaptError(request, service.describe(problem, path));
    for (var header : problem.headers().entrySet())
      response = response.with(header.getKey(), header.getValue());
    answer(response);
  }

  private static Problem problem(RuntimeException failure, String path) {
    if (failure instanceof Problem problem) return problem;
    if (failure instanceof LimitExceededException)
      return Problem.invalid(String.valueOf(failure.getMessage()));
    LOG.error("Could not answer a request for {}", path, failure);
    return new Problem(
        500, "INTERNAL", "Expected to handle the request, but it failed: " + failure);
  }

  @Override
  public ResponseStream stream(String contentType) {
    if (begin()) {
      isStream = true;
      var head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
      head.headers()
          .set(HttpHeaderNames.CONTENT_TYPE, contentType)
          .set(HttpHeaderNames.CACHE_CONTROL, HttpHeaderValues.NO_CACHE)
          // Or nginx would keep the pieces until its buffer is full.
          .set("x-accel-buffering", "no");
      // HTTP/1.0 has no chunks: the body ends with the connection.
      if (request.isHttp10()) closing();
      else head.headers().set(HttpHeaderNames.TRANSFER_ENCODING, HttpHeaderValues.CHUNKED);
      describeConnection(head.headers());
      var _ = channel.writeAndFlush(head);
      if (headOnly) {
        send(LastHttpContent.EMPTY_LAST_CONTENT);
        gone();
      }
    }
    return new ResponseStream() {
      @Override
      public boolean write(byte[] piece) {
        if (headOnly || !channel.isActive()) return false;
        var _ = channel.writeAndFlush(new DefaultHttpContent(Unpooled.wrappedBuffer(piece)));
        return channel.isWritable();
      }

      @Override
      public boolean isReady() {
        return channel.isWritable();
      }

      @Override
      public void end() {
        if (!headOnly) send(LastHttpContent.EMPTY_LAST_CONTENT);
      }
    };
  }

  private void send(Object message) {
    ChannelPromise sent = channel.newPromise();
    sent.addListener(
        (ChannelFutureListener)
            _ -> {
              if (sent.isSuccess()) {
                onSent.run();
              } else {
                var _ = channel.close();
              }
            });
    var _ = channel.writeAndFlush(message, sent);
  }

  /// Whether the answer is on its way, rather than still to be found.
  synchronized boolean isBegun() {
    return begun;
  }

  boolean isStream() {
    return isStream;
  }

  private synchronized boolean begin() {
    if (begun || gone) return false;
    begun = true;
    return true;
  }

  @Override
  public void onGone(Runnable action) {
    synchronized (this) {
      if (!gone) {
        onGone = action;
        return;
      }
    }
    action.run();
  }

  @Override
  public void onStop(Runnable action) {
    synchronized (this) {
      if (!stopping) {
        onStop = action;
        return;
      }
    }
    action.run();
  }

  /// The client wants no more of it.
  void gone() {
    Runnable action;
    synchronized (this) {
      gone = true;
      action = onGone;
      onGone = null;
    }
    if (action != null) action.run();
  }

  /// The server stops soon.
  void stop() {
    Runnable action;
    synchronized (this) {
      stopping = true;
      action = onStop;
      onStop = null;
    }
    if (action != null) action.run();
  }
}
