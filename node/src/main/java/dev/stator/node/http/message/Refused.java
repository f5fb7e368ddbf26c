package dev.stator.node.http.message;

/** Refuses a request before it has any effect. Has no stack trace. */
public final class Refused extends Exception {
    private final transient Problem problem;

    public Refused(Problem problem) {
        super(problem.detail(), null, false, false);
        this.problem = problem;
    }

    public static Refused badRequest(String detail) {
        return new Refused(Problem.of(400, "bad-request", detail));
    }

    public Problem problem() {
        return problem;
    }
}
