package dev.stator.cli.backup;

import java.net.URI;
import java.net.UnknownHostException;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;

/** Words the failures of the AWS SDK for a user. Pure. */
final class S3Failures {
    private S3Failures() {}

    /** @param endpoint the server, if it is not Amazon's */
    static String reason(RuntimeException failure, String bucket, Optional<URI> endpoint) {
        String server = endpoint.map(
                        uri -> uri.getScheme() + "://" + uri.getHost() + (uri.getPort() < 0 ? "" : ":" + uri.getPort()))
                .orElse("Amazon S3");
        if (failure instanceof AwsServiceException refusal && refusal.awsErrorDetails() != null) {
            return refusal(refusal.statusCode(), refusal.awsErrorDetails(), bucket, server);
        }
        String message = String.valueOf(failure.getMessage());
        if (message.startsWith("Unable to load credentials")) {
            return "there are no credentials: set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or AWS_PROFILE, or use"
                    + " workload identity" + webIdentityFailure(message);
        }
        for (Throwable cause = failure.getCause(); cause != null; cause = cause.getCause()) {
            if (cause instanceof SSLException) {
                return "TLS with " + server + " fails (" + cause.getMessage()
                        + "); AWS_CA_BUNDLE names the CA of a private server";
            } else if (cause instanceof UnknownHostException) {
                return "the host name of " + server + " is unknown (" + cause.getMessage() + ")";
            }
        }
        return "the request to " + server + " has failed: " + message;
    }

    /** The SDK lists why each source of credentials has failed. Only this one fails although the user has set it up. */
    private static String webIdentityFailure(String message) {
        Matcher part = Pattern.compile(
                        "WebIdentityTokenCredentialsProvider\\(\\): (?!Either)(.*?), ProfileCredentialsProvider\\(")
                .matcher(message);
        return part.find() ? " (the web identity token has failed: " + part.group(1) + ")" : "";
    }

    private static String refusal(int status, AwsErrorDetails details, String bucket, String server) {
        String code = Objects.requireNonNullElse(details.errorCode(), "HTTP " + status);
        String said = code + (details.errorMessage() == null ? "" : ": " + details.errorMessage());
        return switch (code) {
            case "NoSuchBucket" -> "the bucket '" + bucket + "' does not exist at " + server + " (" + code + ")";
            case "InvalidAccessKeyId", "SignatureDoesNotMatch", "ExpiredToken", "InvalidToken" ->
                server + " refuses the credentials (" + said + ")";
            case "AccessDenied" -> server + " denies access with these credentials (" + said + ")";
            default -> server + " answers " + said;
        };
    }
}
