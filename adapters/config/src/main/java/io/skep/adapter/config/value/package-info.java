/// The types of values, and how each is read from text.
package io.skep.adapter.config.value;
