package io.raftd.node.port;

/**
 * Has a method for each kind of {@link Input.ForMember}, so that the compiler finds a forgotten
 * one.
 */
public interface InputHandler {
    void on(Input.Received input);

    void on(Input.Receiving input);

    void on(Input.Propose input);

    void on(Input.Read input);

    void on(Input.TransferLeadership input);

    void on(Input.ChangeMembers input);

    void on(Input.TakeSnapshot input);

    void on(Input.ReadSnapshot input);

    void on(Input.SendSnapshot input);

    void on(Input.ForceSnapshot input);

    void on(Input.Removed input);

    void on(Input.Met input);

    void on(Input.Reported input);

    void on(Input.Gone input);

    void on(Input.ReadLog input);

    void on(Input.VerifyLog input);
}
