/// Tests of processes, with a broker in the test's JVM.
package io.skep.test;
