package io.skep.bootstrap.architecture.violation.adapter.connector.rest;

class GoesAroundTheGuard {
  java.net.http.HttpClient client;
}
