/// Status that the threads of a process write, and that its health checks read.
package io.skep.threads.status;
