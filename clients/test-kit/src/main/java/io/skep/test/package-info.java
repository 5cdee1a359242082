/// Tests of processes, with a broker in the test's JVM.
@NullMarked
package io.skep.test;

import org.jspecify.annotations.NullMarked;
