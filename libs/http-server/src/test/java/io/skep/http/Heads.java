package io.skep.http;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;

/// Heads of requests from one line of text, to a server with the context path `/ctx`.
final class Heads {
  private Heads() {}

  /// @param text such as `GET /|host: a`; `at` is the server's address
  static RequestHead of(String text) {
    String[] lines = text.split("\\|", -1);
    var headers = new HashMap<String, String>();
    for (int i = 1; i < lines.length; i++) {
      String[] header = lines[i].split(": ", 2);
      headers.put(header[0], header[1]);
    }
    String[] words = lines[0].split(" ", -1);
    var at =
        new InetSocketAddress(InetAddress.ofLiteral(headers.getOrDefault("at", "127.0.0.1")), 8080);
    return new RequestHead(
        words[0],
        Target.parse(words[1], "/ctx"),
        headers::get,
        lines[0].endsWith("HTTP/1.0"),
        new RequestHead.Peers(at, at, false));
  }
}
