package io.skep.adapter.rest.http;

/// How large a request's body may be.
///
/// @param bytes 1 or more
/// @param key of the configuration that says so
public record BodyLimit(int bytes, String key) {

  Problem exceeded() {
    return Problem.unreadable(
        "Expected a body of at most %d bytes (%s), but it is larger".formatted(bytes, key));
  }
}
