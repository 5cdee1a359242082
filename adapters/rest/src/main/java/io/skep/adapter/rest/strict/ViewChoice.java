package io.skep.adapter.rest.strict;

import io.skep.http.RequestHead;
import io.skep.http.Target;
import java.util.List;

/// The view of the API that a request gets.
///
/// @param head the request without the base path that chose the view, so that nothing else can
///   treat it differently
/// @param isStrict whether it gets the strict view
public record ViewChoice(RequestHead head, boolean isStrict) {
  private static final List<String> API_ROOTS =
      List.of("/v2/", "/cluster/v2/", "/physical-tenants/");

  /// Chooses by the base path `/strict` or `/full`, and without one by the user agent.
  ///
  /// @param strictAgents the beginnings of the user agents that get the strict view
  public static ViewChoice of(RequestHead head, List<String> strictAgents) {
    if (isApiUnder("/strict", head)) return new ViewChoice(without("/strict", head), true);
    if (isApiUnder("/full", head)) return new ViewChoice(without("/full", head), false);
    String agent = head.header("user-agent");
    for (int i = 0; agent != null && i < strictAgents.size(); i++)
      if (agent.startsWith(strictAgents.get(i))) return new ViewChoice(head, isApiUnder("", head));
    return new ViewChoice(head, false);
  }

  private static boolean isApiUnder(String base, RequestHead head) {
    String path = head.target().path();
    return path.startsWith(base)
        && API_ROOTS.stream().anyMatch(root -> path.startsWith(root, base.length()));
  }

  private static RequestHead without(String base, RequestHead head) {
    Target full = head.target();
    String path = full.path().substring(base.length());
    var target = new Target(full.authority(), full.contextPath(), path, full.query());
    return new RequestHead(head.method(), target, head.headers(), head.isHttp10(), head.peers());
  }
}
