/// The outbound Slack connector.
@NullMarked
package io.skep.adapter.connector.slack;

import org.jspecify.annotations.NullMarked;
