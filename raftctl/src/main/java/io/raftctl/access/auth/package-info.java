/** The verbs {@code user}, {@code role} and {@code auth}, which have the words of etcdctl. */
@NullMarked
package io.raftctl.access.auth;

import org.jspecify.annotations.NullMarked;
