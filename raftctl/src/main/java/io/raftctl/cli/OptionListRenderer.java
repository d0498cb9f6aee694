package io.raftctl.cli;

import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Renders the list of options in a help text. A verb lists only its own options, and refers to the
 * top-level help for the global options.
 */
final class OptionListRenderer implements IHelpSectionRenderer {
    @Override
    public String render(CommandLine.Help help) {
        CommandSpec spec = help.commandSpec();
        if (spec.parent() == null) {
            return help.optionList();
        }
        List<OptionSpec> own =
                spec.options().stream().filter(option -> !option.inherited()).toList();
        return help.optionListExcludingGroups(own)
                + "The options of every verb are listed by raftctl --help.\n";
    }
}
