/// Who asks, and what they may do.
package io.skep.adapter.access;
