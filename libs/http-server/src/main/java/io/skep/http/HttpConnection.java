package io.skep.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.util.AttributeKey;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One client's connection: has one [Exchange] after the other, so that answers come in the order
/// of the requests, and keeps what comes before its turn. All of it runs on the connection's event
/// loop.
final class HttpConnection extends ChannelInboundHandlerAdapter {
  private static final Logger LOG = LoggerFactory.getLogger(HttpConnection.class);

  /// Pieces of further requests that are kept while one is answered. With more nothing is read, and
  /// a client that goes is not noticed until the answer is there.
  private static final int MOST_WAITING = 64;

  private static final int MOST_WAITING_BYTES = 16 * 1024;

  static final AttributeKey<HttpConnection> OF_CHANNEL = AttributeKey.valueOf("skep.http");

  private final Exchange.Setting setting;
  private final Queue<HttpObject> waiting = new ArrayDeque<>();
  private long waitingBytes;
  private boolean isPaused;
  private boolean isPassingOn;
  private boolean stopping;

  /// `null` between two requests.
  private volatile @Nullable Exchange exchange;

  HttpConnection(Exchange.Setting setting) {
    this.setting = setting;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    var piece = (HttpObject) message;
    waiting.add(piece);
    waitingBytes += bytes(piece);
    passOn();
  }

  private static int bytes(HttpObject piece) {
    return piece instanceof HttpContent content ? content.content().readableBytes() : 0;
  }

  /// Hands over what can be taken now, and reads on unless much is left.
  private void passOn() {
    if (isPassingOn) return;
    isPassingOn = true;
    try {
      while (!waiting.isEmpty() && isReceiving()) {
        HttpObject piece = waiting.remove();
        waitingBytes -= bytes(piece);
        receive(piece);
      }
    } finally {
      isPassingOn = false;
    }
    boolean isFull = waiting.size() >= MOST_WAITING || waitingBytes >= MOST_WAITING_BYTES;
    if (isFull == isPaused) return;
    isPaused = isFull;
    Exchange current = exchange;
    // An upload whose reader is behind reads on by itself.
    if (isFull || current == null || !current.isUploadPaused())
      setting.channel().config().setAutoRead(!isFull);
  }

  private boolean isReceiving() {
    Exchange current = exchange;
    return setting.channel().isActive() && (current == null || current.isReceiving());
  }

  private void receive(HttpObject piece) {
    try {
      Exchange current = exchange;
      if (piece instanceof HttpRequest request) {
        current = new Exchange(setting, request, this::changed);
        exchange = current;
        if (stopping) current.stop();
        current.begin();
      } else if (current != null) {
        current.receive((HttpContent) piece);
      }
    } finally {
      ReferenceCountUtil.release(piece);
    }
  }

  /// The exchange takes its body now, or is over.
  private void changed() {
    Exchange current = exchange;
    if (current != null && current.isOver()) {
      exchange = null;
      setting.deadline().awaitRequest();
    }
    passOn();
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    Exchange unfinished = exchange;
    exchange = null;
    waiting.forEach(ReferenceCountUtil::release);
    waiting.clear();
    if (unfinished != null) unfinished.gone();
    context.fireChannelInactive();
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    Exchange current = exchange;
    if (event instanceof ReadDeadline.Missed) {
      if (current != null) current.late();
      else close();
    } else if (event instanceof IdleStateEvent idle) {
      // The first event comes also if the client has read part of a large answer.
      if (!idle.isFirst() && current != null && current.isStuckWriting()) close();
    } else {
      context.fireUserEventTriggered(event);
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    // A client that goes away mid-request is no news.
    if (!(cause instanceof IOException)) LOG.debug("Closing a connection", cause);
    close();
  }

  private void close() {
    var _ = setting.channel().close();
  }

  /// Whether a request is being received or answered. From any thread.
  boolean isBusy() {
    Exchange current = exchange;
    return current != null && !current.isSent();
  }

  /// The server stops soon: what would take long ends.
  void stop() {
    stopping = true;
    Exchange current = exchange;
    if (current != null) current.stop();
  }
}
