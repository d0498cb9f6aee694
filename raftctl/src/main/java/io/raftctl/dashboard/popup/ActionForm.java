package io.raftctl.dashboard.popup;

import io.raftctl.dashboard.model.Action;
import io.raftctl.dashboard.popup.FormControl.Choice;
import io.raftctl.dashboard.popup.FormControl.Input;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The content of a dashboard action dialog: its title, its input controls, and how to build the
 * {@link Action} from the inputs.
 */
public final class ActionForm {
    private final String title;
    private final String buttonLabel;
    private final List<FormControl> controls;
    private final Supplier<@Nullable Action> action;
    private final BooleanSupplier confirmed;

    private ActionForm(
            String title,
            String buttonLabel,
            List<? extends FormControl> controls,
            Supplier<@Nullable Action> action,
            BooleanSupplier confirmed) {
        this.title = title;
        this.buttonLabel = buttonLabel;
        this.controls = List.copyOf(controls);
        this.action = action;
        this.confirmed = confirmed;
    }

    /**
     * Creates the leadership transfer form. The operator chooses the target: the best-suited
     * follower, or {@code node} if a node is given.
     */
    public static ActionForm transfer(@Nullable String node) {
        Choice target = choice("To", "the one that suits best", node);
        return new ActionForm(
                "Transfer leadership",
                "Transfer",
                List.of(target),
                () -> new Action.TransferLeadership(target.chosen() == 0 ? null : node),
                () -> true);
    }

    /**
     * Creates the snapshot form. The operator chooses where to take a snapshot: on all nodes, or
     * only on {@code node} if a node is given.
     */
    public static ActionForm snapshot(@Nullable String node) {
        Choice nodes = choice("On", "every node", node);
        return new ActionForm(
                "Take a snapshot",
                "Take",
                List.of(nodes),
                () -> new Action.TakeSnapshot(nodes.chosen() == 0 ? null : node),
                () -> true);
    }

    private static Choice choice(String label, String first, @Nullable String second) {
        List<String> options = new ArrayList<>(List.of(first));
        if (second != null) {
            options.add(second);
        }
        return new Choice(label, options, options.size() - 1);
    }

    /** Creates the form that asks for a new member's id, address and role. */
    public static ActionForm add() {
        Input id = new Input("Id");
        Input address = new Input("Address");
        Choice role = new Choice("As a", List.of("voter", "learner"), 0);
        return new ActionForm(
                "Add a member",
                "Add",
                List.of(id, address, role),
                () -> id.text().isEmpty() || address.text().isEmpty()
                        ? null
                        : new Action.Add(id.text(), address.text(), role.chosen() == 1),
                () -> true);
    }

    /** Creates the form that removes a member. The operator must type the name to confirm. */
    public static ActionForm remove(String name) {
        Input typed = new Input("Type " + name + " to agree");
        return new ActionForm(
                "Remove " + name,
                "Remove",
                List.of(typed),
                () -> new Action.Remove(name),
                () -> typed.text().equals(name));
    }

    String title() {
        return title;
    }

    /** Returns the label of the button that runs the action. */
    String buttonLabel() {
        return buttonLabel;
    }

    List<FormControl> controls() {
        return controls;
    }

    /** Returns the action for the current inputs, or null if a required input is empty. */
    @Nullable
    Action action() {
        return action.get();
    }

    /** Returns true if the operator has typed the confirmation, or the form needs none. */
    boolean isConfirmed() {
        return confirmed.getAsBoolean();
    }
}
