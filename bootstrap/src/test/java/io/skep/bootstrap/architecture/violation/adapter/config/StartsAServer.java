package io.skep.bootstrap.architecture.violation.adapter.config;

import io.skep.bootstrap.architecture.violation.adapter.http.Server;

final class StartsAServer {
  void call(Server server) {
    server.start();
  }
}
