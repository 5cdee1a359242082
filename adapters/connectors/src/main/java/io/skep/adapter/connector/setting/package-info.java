/// The settings of all connectors, and the services that they share.
@NullMarked
package io.skep.adapter.connector.setting;

import org.jspecify.annotations.NullMarked;
