/** The rules by which both a node's alarms and raftctl's findings judge a status. */
@NullMarked
package io.raftd.protocol.status;

import org.jspecify.annotations.NullMarked;
