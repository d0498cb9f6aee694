package io.raftctl.backup.etcd;

import io.raftctl.cli.Verb;
import io.raftctl.cli.VerbGroup;

import org.jspecify.annotations.Nullable;

/**
 * Implements {@code raftctl import}, which copies keys from another system to raftd. There is one
 * subcommand for each supported system.
 */
public final class ImportCommand extends VerbGroup {
    public ImportCommand() {
        super("""
                Copy data from etcd
                To import a file written by 'raftctl kv export', use 'raftctl kv import'.
                $ raftctl import etcd --endpoints 127.0.0.1:2379
                """);
    }

    @Override
    protected @Nullable Verb find(NameMatcher name) {
        return name.is("etcd") ? new ImportEtcdCommand() : null;
    }
}
