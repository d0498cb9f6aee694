package io.raftd.client;

/**
 * The name and the password with which a client logs in on each connection. A cluster ignores them
 * while its authentication is off.
 */
public record Login(String user, String password) {
    public Login {
        if (user.isEmpty()) {
            throw new IllegalArgumentException("the user name is empty");
        }
    }

    /** Leaves out the password. */
    @Override
    public String toString() {
        return "Login[user=" + user + "]";
    }
}
