package io.skep.bootstrap.architecture.violation.cli;

public class HasItsOwnClient {
  java.net.http.HttpClient client;
}
