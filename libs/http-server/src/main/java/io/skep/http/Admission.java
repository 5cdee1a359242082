package io.skep.http;

/// Receives the decision whether a request is admitted, once its head has arrived.
public interface Admission {

  /// The body is read, and the request goes to an endpoint.
  void accept(Endpoint endpoint);

  /// The client gets the problem at once. What it sends of a body is dropped.
  void refuse(Problem problem);
}
