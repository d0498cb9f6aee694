/** The verbs for users, roles and certificates, and for the saved connections to clusters. */
@NullMarked
package io.raftctl.access;

import org.jspecify.annotations.NullMarked;
