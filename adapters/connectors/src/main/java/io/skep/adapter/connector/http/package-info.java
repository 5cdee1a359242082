/// Calls to other hosts, within the list of those that are allowed.
@NullMarked
package io.skep.adapter.connector.http;

import org.jspecify.annotations.NullMarked;
