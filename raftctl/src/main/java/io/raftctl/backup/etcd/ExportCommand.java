package io.raftctl.backup.etcd;

import io.raftctl.cli.Verb;
import io.raftctl.cli.VerbGroup;

import org.jspecify.annotations.Nullable;

/** Implements {@code raftctl export}, which copies keys from raftd to another system. */
public final class ExportCommand extends VerbGroup {
    public ExportCommand() {
        super("""
                Copy the keys to a running etcd
                To export to a file, use 'raftctl kv export'.
                $ raftctl export etcd --endpoints 127.0.0.1:2379
                """);
    }

    @Override
    protected @Nullable Verb find(NameMatcher name) {
        return name.is("etcd") ? new ExportEtcdCommand() : null;
    }
}
