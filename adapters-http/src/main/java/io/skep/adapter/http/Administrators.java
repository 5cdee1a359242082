package io.skep.adapter.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.skep.port.in.Access;
import io.skep.port.in.Caller;
import io.skep.port.in.Role;
import java.net.InetSocketAddress;

/// Lets requests that change something through if they come from this machine or from somebody who
/// administers the cluster. Where nobody has to say who they are everybody may.
final class Administrators extends ChannelInboundHandlerAdapter {
  private final Access access;
  private boolean asking;

  Administrators(Access access) {
    this.access = access;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    var request = (FullHttpRequest) message;
    if (asking) {
      // Sent before the answer to the one before: rare, and tools send it again.
      request.release();
      context.close();
    } else if (access.isOpen() || reads(request.method()) || isLocal(context)) {
      context.fireChannelRead(request);
    } else {
      asking = true;
      access.identify(
          request.headers().get(HttpHeaderNames.AUTHORIZATION),
          new Access.Listener() {
            @Override
            public void identified(Caller caller) {
              if (caller.may(Role.ADMINISTER)) goOn(() -> context.fireChannelRead(request));
              else refuse(403, "Forbidden", "Expected the role administer for " + request.uri());
            }

            @Override
            public void unknown(String reason) {
              refuse(401, "Unauthorized", reason);
            }

            @Override
            public void undecided(String reason) {
              refuse(503, "Service Unavailable", reason);
            }

            private void refuse(int status, String title, String reason) {
              Response answer = Response.error(status, title, request.uri(), reason);
              for (String challenge : access.challenges())
                if (status == 401) answer = answer.with("WWW-Authenticate", challenge);
              var response = RequestHandler.encode(answer, false);
              goOn(
                  () -> {
                    request.release();
                    context.writeAndFlush(response);
                  });
            }

            private void goOn(Runnable next) {
              context
                  .executor()
                  .execute(
                      () -> {
                        asking = false;
                        next.run();
                      });
            }
          });
    }
  }

  private static boolean reads(HttpMethod method) {
    return method.equals(HttpMethod.GET) || method.equals(HttpMethod.HEAD);
  }

  private static boolean isLocal(ChannelHandlerContext context) {
    return context.channel().remoteAddress() instanceof InetSocketAddress address
        && address.getAddress().isLoopbackAddress();
  }
}
