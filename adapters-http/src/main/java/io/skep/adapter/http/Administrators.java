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
import java.util.Locale;

/// Lets requests that change something through if they come from this machine or from somebody who
/// administers the cluster. Where nobody has to say who they are everybody may. Reading can be made
/// to need a role as well, but for probes.
final class Administrators extends ChannelInboundHandlerAdapter {
  private final Access access;
  private final Role readRole;
  private boolean asking;

  /// @param readRole `null` if everybody may read
  Administrators(Access access, Role readRole) {
    this.access = access;
    this.readRole = readRole;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    var request = (FullHttpRequest) message;
    if (asking) {
      // Sent before the answer to the one before: rare, and tools send it again.
      request.release();
      context.close();
    } else if (access.isOpen() || isForAll(request) || isLocal(context)) {
      context.fireChannelRead(request);
    } else {
      asking = true;
      access.identify(
          request.headers().get(HttpHeaderNames.AUTHORIZATION),
          new Access.Listener() {
            @Override
            public void identified(Caller caller) {
              String lacking = lacking(caller, request.method());
              if (lacking == null) goOn(() -> context.fireChannelRead(request));
              else refuse(403, "Forbidden", "Expected %s for %s".formatted(lacking, request.uri()));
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

  private boolean isForAll(FullHttpRequest request) {
    return reads(request.method()) && (readRole == null || Endpoints.isProbe(request.uri()));
  }

  /// @return `null` if the caller has all that is needed
  private String lacking(Caller caller, HttpMethod method) {
    if (caller.may(Role.ADMINISTER)) return null;
    Role role = reads(method) ? readRole : Role.ADMINISTER;
    if (!caller.may(role)) return "the role " + role.name().toLowerCase(Locale.ROOT);
    // Metrics name the job types of all tenants.
    return access.tenants(caller).tenantIds().isEmpty()
        ? null
        : "all tenants or the role administer";
  }

  private static boolean reads(HttpMethod method) {
    return method.equals(HttpMethod.GET) || method.equals(HttpMethod.HEAD);
  }

  private static boolean isLocal(ChannelHandlerContext context) {
    return context.channel().remoteAddress() instanceof InetSocketAddress address
        && address.getAddress().isLoopbackAddress();
  }
}
