/// Auto-configuration of the client, the outbox and the inbox in a Spring Boot application.
@NullMarked
package io.skep.spring;

import org.jspecify.annotations.NullMarked;
