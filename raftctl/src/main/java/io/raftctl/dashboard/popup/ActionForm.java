package io.raftctl.dashboard.popup;

import io.raftctl.dashboard.model.Action;
import io.raftctl.dashboard.popup.FormControl.Choice;
import io.raftctl.dashboard.popup.FormControl.Input;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What has to be known of a deed before it is done, and how it is asked. */
public final class ActionForm {
    private final String title;
    private final String action;
    private final List<FormControl> controls;
    private final Supplier<@Nullable Action> deed;
    private final BooleanSupplier agreed;

    private ActionForm(
            String title,
            String action,
            List<? extends FormControl> controls,
            Supplier<@Nullable Action> deed,
            BooleanSupplier agreed) {
        this.title = title;
        this.action = action;
        this.controls = List.copyOf(controls);
        this.deed = deed;
        this.agreed = agreed;
    }

    /** {@code node}: whom one may choose beside the one that suits best; null: nobody. */
    public static ActionForm transfer(@Nullable String node) {
        Choice target = choice("To", "the one that suits best", node);
        return new ActionForm(
                "Transfer leadership",
                "Transfer",
                List.of(target),
                () -> new Action.Transfer(target.chosen() == 0 ? null : node),
                () -> true);
    }

    /** {@code node}: whose snapshot one may choose beside everybody's; null: nobody's. */
    public static ActionForm snapshot(@Nullable String node) {
        Choice whose = choice("On", "every node", node);
        return new ActionForm(
                "Take a snapshot",
                "Take",
                List.of(whose),
                () -> new Action.TakeSnapshot(whose.chosen() == 0 ? null : node),
                () -> true);
    }

    private static Choice choice(String label, String first, @Nullable String second) {
        List<String> options = new ArrayList<>(List.of(first));
        if (second != null) {
            options.add(second);
        }
        return new Choice(label, options, options.size() - 1);
    }

    /** A member of an id, an address and a role that are asked for. */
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

    /** That member, whose name has to be typed. */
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

    /** What the button that does it says. */
    String action() {
        return action;
    }

    List<FormControl> controls() {
        return controls;
    }

    /** What is to be done; null while something has to be filled in. */
    @Nullable
    Action deed() {
        return deed.get();
    }

    /** Whether the operator has typed what is wanted as a sign that the deed is meant. */
    boolean isAgreed() {
        return agreed.getAsBoolean();
    }
}
