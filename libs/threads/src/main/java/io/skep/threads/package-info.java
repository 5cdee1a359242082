/// What event loops share with the use cases: batches of arrivals, and a check for stalled threads.
package io.skep.threads;
