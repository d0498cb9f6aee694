package io.raftctl.cli;

import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Renders the list of options in a help text. The help of a subcommand lists only that subcommand's
 * options. For the global options, it points to the top-level help.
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
