package io.skep.adapter.http;

import static io.netty.handler.codec.http.HttpHeaderNames.CONNECTION;
import static io.netty.handler.codec.http.HttpHeaderNames.CONTENT_LENGTH;
import static io.netty.handler.codec.http.HttpHeaderNames.CONTENT_TYPE;
import static io.netty.handler.codec.http.HttpHeaderValues.CLOSE;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Answers one request after the other: the next when the last answer has been written, so that a
/// client that does not read cannot pile up answers in memory.
final class RequestHandler extends ChannelInboundHandlerAdapter {
  private static final Logger LOG = LoggerFactory.getLogger(RequestHandler.class);

  private final Endpoints endpoints;
  private final RequestDeadline deadline;
  private final Queue<FullHttpRequest> waiting = new ArrayDeque<>();
  private boolean answering;

  RequestHandler(Endpoints endpoints, RequestDeadline deadline) {
    this.endpoints = endpoints;
    this.deadline = deadline;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object request) {
    if (answering) {
      // Requests that came in the same packets. No more are read before these are answered.
      waiting.add((FullHttpRequest) request);
      context.channel().config().setAutoRead(false);
    } else {
      answer(context, (FullHttpRequest) request);
    }
  }

  private void answer(ChannelHandlerContext context, FullHttpRequest request) {
    answering = true;
    deadline.working();
    boolean malformed = request.decoderResult().isFailure();
    boolean headOnly = request.method().equals(HttpMethod.HEAD);
    CompletionStage<Response> answer;
    try {
      answer =
          malformed
              ? CompletableFuture.completedStage(refuse(request.decoderResult().cause()))
              : answer(request);
    } finally {
      request.release();
    }
    answer.thenAccept(
        response -> {
          // Some answers come from elsewhere.
          if (context.executor().inEventLoop()) write(context, response, headOnly, malformed);
          else context.executor().execute(() -> write(context, response, headOnly, malformed));
        });
  }

  private void write(
      ChannelHandlerContext context, Response answer, boolean headOnly, boolean malformed) {
    deadline.writing(context);
    FullHttpResponse response = encode(answer, headOnly);
    // Where a malformed request ends and the next one begins is anybody's guess.
    if (malformed) response.headers().set(CONNECTION, CLOSE);
    context
        .writeAndFlush(response)
        .addListener(
            (ChannelFutureListener)
                written -> {
                  if (written.isSuccess()) next(context);
                  else context.close();
                });
  }

  private void next(ChannelHandlerContext context) {
    answering = false;
    if (!context.channel().isActive()) return;
    FullHttpRequest request = waiting.poll();
    if (request != null) {
      answer(context, request);
    } else {
      deadline.answered(context);
      context.channel().config().setAutoRead(true);
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    waiting.forEach(FullHttpRequest::release);
    waiting.clear();
  }

  private CompletionStage<Response> answer(FullHttpRequest request) {
    try {
      return endpoints.answer(
          request.method().name(),
          request.uri(),
          Sender.of(request.headers()),
          ByteBufUtil.getBytes(request.content()));
    } catch (RuntimeException e) {
      LOG.error("Expected to answer {} {}, but it failed", request.method(), request.uri(), e);
      return CompletableFuture.completedStage(
          Response.error(500, "Internal Server Error", request.uri(), e.toString()));
    }
  }

  private static Response refuse(Throwable cause) {
    return switch (cause) {
      case TooLongHttpLineException _ ->
          Response.error(414, "URI Too Long", "", "Expected a shorter request line");
      case TooLongHttpHeaderException _ ->
          Response.error(
              431, "Request Header Fields Too Large", "", "Expected fewer or shorter headers");
      default ->
          Response.error(
              400, "Bad Request", "", "Expected an HTTP/1.1 request, but: " + cause.getMessage());
    };
  }

  static FullHttpResponse encode(Response answer, boolean headOnly) {
    var response =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1,
            HttpResponseStatus.valueOf(answer.status()),
            headOnly ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(answer.body()));
    response.headers().set(CONTENT_TYPE, answer.contentType());
    response.headers().set(CONTENT_LENGTH, answer.body().length);
    answer.headers().forEach((name, value) -> response.headers().set(name, value));
    return response;
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    // A client that goes away mid-request is no news.
    if (!(cause instanceof IOException)) LOG.debug("Closing a connection", cause);
    context.close();
  }
}
