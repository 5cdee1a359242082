/// Writing files so that they survive a power cut and only their owner reads them.
package io.skep.disk;
