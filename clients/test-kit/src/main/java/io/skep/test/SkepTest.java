package io.skep.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/// Marks a test class that needs a broker. Fields and parameters of the types [Skep],
/// `CamundaClient` and `ZeebeClient` are injected. Such classes run one after the other, as they
/// share the broker. See [SkepExtension].
@Documented
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(SkepExtension.class)
@Execution(ExecutionMode.SAME_THREAD)
@ResourceLock("io.skep.test.Skep")
public @interface SkepTest {}
