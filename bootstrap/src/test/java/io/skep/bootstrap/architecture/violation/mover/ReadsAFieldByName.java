package io.skep.bootstrap.architecture.violation.mover;

import com.fasterxml.jackson.databind.JsonNode;

class ReadsAFieldByName {
  String typeOf(JsonNode job) {
    return job.path("type").asText();
  }
}
