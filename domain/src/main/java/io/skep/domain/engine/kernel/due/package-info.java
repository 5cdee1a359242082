/// The index of everything that becomes due, such as timers, job deadlines and message expiries.
package io.skep.domain.engine.kernel.due;
