package io.skep.bootstrap.architecture.violation.mover;

public class HasItsOwnClient {
  java.net.http.HttpClient client;
}
