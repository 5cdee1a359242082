/// Routes commands to the leaders of partitions, and retries them.
package io.skep.gateway.commands;
