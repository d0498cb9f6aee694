package io.raftctl.dashboard.view;

import io.raftctl.cli.output.Details;
import io.raftctl.cli.output.Text;
import io.raftctl.dashboard.model.KeyBrowser;
import io.raftctl.dashboard.model.KeyReader;
import io.raftctl.keys.kv.Branch;
import io.raftctl.keys.kv.KeyStory;
import io.raftd.protocol.wire.KeyValue;
import io.raftd.text.Phrases;

/** A row of the dashboard's Keys view: a branch, or a key. */
public record KeyRow(Branch branch, String text, KeyBrowser browser) implements ViewItem {
    @Override
    public String key() {
        return text;
    }

    /** Enters the branch, or asks for the key's value. Returns false if that is shown already. */
    public boolean open() {
        KeyReader.Read read = browser.opened(branch.name());
        if (!branch.isKey()) {
            browser.enter(branch.name());
        } else if (read == null || read.story() == null) {
            browser.open(branch.name());
        }
        return read == null || read.story() == null;
    }

    String path() {
        return Text.printable(browser.prefix().concat(branch.name()).toByteArray());
    }

    static String facts(KeyValue item) {
        return "revision " + item.getModRevision() + ", version " + item.getVersion() + ", "
                + Phrases.size(item.getValue().size())
                + (item.getLease() == 0 ? "" : ", lease " + Long.toHexString(item.getLease()));
    }

    @Override
    public Details details() {
        Details.Builder all = new Details.Builder("Key").put("key", path());
        KeyReader.Read read = browser.opened(branch.name());
        KeyStory story = read == null ? null : read.story();
        if (story != null) {
            all.put("state", facts(story.item()))
                    .put("changes", String.join(", ", story.changes()))
                    .putLines("value", ValueLines.of(story.item().getValue()));
        }
        return all.build();
    }
}
