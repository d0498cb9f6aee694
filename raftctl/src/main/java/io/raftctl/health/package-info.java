/** The verbs that show how a cluster is doing, and what has happened to it. They change nothing. */
@NullMarked
package io.raftctl.health;

import org.jspecify.annotations.NullMarked;
