package io.skep.http;

/// The size limit of a request's body.
///
/// @param bytes 1 or more
/// @param key of the configuration that says so; empty if there is none
/// @param status with which a larger one is refused
public record BodyLimit(int bytes, String key, int status) {

  Problem exceeded() {
    return Problem.of(
        status,
        "Expected a body of at most %d bytes%s, but it is larger"
            .formatted(bytes, key.isEmpty() ? "" : " (" + key + ")"));
  }
}
