package io.skep.adapter.rest.http;

import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.util.AttributeKey;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One client's connection: takes a request whole, has it answered, and only then looks at the
/// next, so that answers come in the order of the requests. A large upload goes to its handler
/// while it comes. All of it runs on the connection's event loop.
final class HttpConnection extends ChannelInboundHandlerAdapter {
  private static final Logger LOG = LoggerFactory.getLogger(HttpConnection.class);

  /// Pieces of further requests that are kept while one is answered. With more nothing is read, and
  /// a client that goes is not noticed until the answer is there.
  private static final int MOST_WAITING = 64;

  private static final String FORM = "multipart/";

  static final AttributeKey<HttpConnection> OF_CHANNEL = AttributeKey.valueOf("skep.http");

  private final Dispatcher dispatcher;
  private final BodyLimit limit;
  private final RequestRoom room;
  private final Queue<HttpObject> waiting = new ArrayDeque<>();

  /// `null` between two requests.
  private volatile Incoming incoming;

  /// `null` until the request is there.
  private PendingAnswer answer;

  /// `null` unless the request is a large upload.
  private StreamedBody streamed;

  private boolean stopping;

  HttpConnection(Dispatcher dispatcher, BodyLimit limit, RequestRoom room) {
    this.dispatcher = dispatcher;
    this.limit = limit;
    this.room = room;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (isReceiving()) {
      receive(context, (HttpObject) message);
      return;
    }
    waiting.add((HttpObject) message);
    if (waiting.size() >= MOST_WAITING) context.channel().config().setAutoRead(false);
  }

  private boolean isReceiving() {
    return answer == null || (streamed != null && !streamed.isEnded());
  }

  private void receive(ChannelHandlerContext context, HttpObject piece) {
    try {
      if (streamed != null) {
        stream((HttpContent) piece);
        return;
      }
      if (piece.decoderResult().isFailure()) {
        refuse(context, malformed(piece.decoderResult()));
        return;
      }
      if (piece instanceof HttpRequest request) begin(context, request);
      if (answer != null || !(piece instanceof HttpContent content)) return;
      if (incoming.streamsFrom(content.content())) beginStream(context, content);
      else if (!incoming.add(content.content())) refuse(context, incoming.problem());
      else if (content instanceof LastHttpContent) handle(context);
    } finally {
      ReferenceCountUtil.release(piece);
    }
  }

  private void begin(ChannelHandlerContext context, HttpRequest request) {
    String type = request.headers().get(HttpHeaderNames.CONTENT_TYPE, "");
    boolean isUpload =
        type.regionMatches(true, 0, FORM, 0, FORM.length())
            && dispatcher.isUpload(request.method().name(), request.uri());
    incoming = new Incoming(request, limit, room, isUpload);
    if (!HttpUtil.is100ContinueExpected(request)) return;
    // It waits to hear whether to send its body.
    if (incoming.problem() != null) refuse(context, incoming.problem());
    else {
      var _ =
          context.writeAndFlush(
              new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
    }
  }

  /// Where the next request begins is anybody's guess, so this is the last one.
  private void refuse(ChannelHandlerContext context, Problem problem) {
    String path = incoming == null ? "" : incoming.request().uri();
    answer = new PendingAnswer(context.channel(), path, false, () -> {}).closing();
    answer.fail(problem);
  }

  private static Problem cutOff() {
    return Problem.unreadable("Expected the whole body of the request, but it was cut off");
  }

  private static Problem malformed(DecoderResult result) {
    return switch (result.cause()) {
      case TooLongHttpLineException _ ->
          new Problem(414, "URI Too Long", "Expected a shorter request line");
      case TooLongHttpHeaderException _ ->
          new Problem(431, "Request Header Fields Too Large", "Expected fewer or shorter headers");
      case Throwable cause ->
          Problem.unreadable("Expected an HTTP/1.1 request, but: " + cause.getMessage());
    };
  }

  private void beginStream(ChannelHandlerContext context, HttpContent piece) {
    streamed = new StreamedBody(context.channel());
    streamed.add(incoming.body());
    handle(context);
    stream(piece);
  }

  private void stream(HttpContent piece) {
    if (piece.decoderResult().isFailure()) cutStream(malformed(piece.decoderResult()));
    else if (!streamed.add(ByteBufUtil.getBytes(piece.content()))) cutStream(cutOff());
    else if (piece instanceof LastHttpContent) streamed.end(null);
  }

  /// Where the next request begins is anybody's guess, so this is the last one.
  private void cutStream(Problem why) {
    answer.closing();
    streamed.end(why);
  }

  private void handle(ChannelHandlerContext context) {
    HttpRequest request = incoming.request();
    answer =
        new PendingAnswer(
            context.channel(),
            path(request.uri()),
            request.method().equals(HttpMethod.HEAD),
            () -> next(context));
    if (stopping) answer.stop();
    if (incoming.problem() != null) {
      answer.fail(incoming.problem());
      return;
    }
    dispatcher.dispatch(
        request.method().name(),
        request.uri(),
        name -> request.headers().get(name),
        streamed == null ? incoming.body() : new byte[0],
        streamed,
        streamed == null ? answer : streamed.before(answer));
  }

  private static String path(String target) {
    int end = target.indexOf('?');
    return end < 0 ? target : target.substring(0, end);
  }

  /// The last answer is sent.
  private void next(ChannelHandlerContext context) {
    boolean isLast = answer != null && answer.closes();
    release();
    if (isLast) {
      var _ = context.close();
      return;
    }
    while (isReceiving() && !waiting.isEmpty()) receive(context, waiting.poll());
    if (waiting.size() < MOST_WAITING && !context.channel().config().isAutoRead())
      context.channel().config().setAutoRead(true);
  }

  private void release() {
    if (incoming != null) incoming.release();
    incoming = null;
    answer = null;
    streamed = null;
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    PendingAnswer unfinished = answer;
    StreamedBody unread = streamed;
    release();
    waiting.forEach(ReferenceCountUtil::release);
    waiting.clear();
    if (unfinished != null) unfinished.gone();
    if (unread != null) unread.end(cutOff());
    context.fireChannelInactive();
  }

  /// Nothing has come or gone for long. That is fine while the client waits for us.
  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (!(event instanceof IdleStateEvent)) {
      context.fireUserEventTriggered(event);
      return;
    }
    boolean isOurTurn =
        answer != null && !answer.isBegun() && (streamed == null || !streamed.isAwaited());
    boolean isQuietStream = answer != null && answer.isStream() && context.channel().isWritable();
    if (isOurTurn || isQuietStream) return;
    var _ = context.close();
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    // A client that goes away mid-request is no news.
    if (!(cause instanceof IOException)) LOG.debug("Closing a connection", cause);
    var _ = context.close();
  }

  /// Whether a request is being received or answered.
  boolean isBusy() {
    return incoming != null;
  }

  /// The server stops soon: what would take long ends.
  void stop() {
    stopping = true;
    if (answer != null) answer.stop();
  }
}
