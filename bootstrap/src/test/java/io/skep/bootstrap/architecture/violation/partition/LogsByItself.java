package io.skep.bootstrap.architecture.violation.partition;

import org.slf4j.Logger;

final class LogsByItself {
  void log(Logger logger) {
    logger.info("");
  }
}
