/** {@code raftctl clients}, and the rates of clients that the dashboard shows too. */
@NullMarked
package io.raftctl.health.clients;

import org.jspecify.annotations.NullMarked;
