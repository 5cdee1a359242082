/// File operations that survive a power failure, and that keep files private to their owner.
package io.skep.disk;
