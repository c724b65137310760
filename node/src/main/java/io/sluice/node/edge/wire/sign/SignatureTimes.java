package io.sluice.node.edge.wire.sign;

import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ErrorShape;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Parses and checks the times of signatures. */
final class SignatureTimes {

    private SignatureTimes() {}

    /** Checks the time of a signature; empty if it is valid. */
    static Optional<ApiError> problem(SignedRequest signedRequest, Instant now, Duration skewMax) {
        Optional<Instant> read = SignatureDates.read(signedRequest.time());
        if (read.isEmpty()) {
            return Optional.of(new ApiError(
                    ErrorShape.INCOMPLETE_SIGNATURE,
                    "Date must be in ISO-8601 'basic format'. Got '" + signedRequest.time() + "'. See"
                            + " http://en.wikipedia.org/wiki/ISO_8601"));
        }
        if (!signedRequest.time().startsWith(signedRequest.day())) {
            return Optional.of(SignatureErrors.invalid("Date in Credential scope does not match YYYYMMDD from ISO-8601"
                    + " version of date from HTTP: '" + signedRequest.day() + "' != '"
                    + signedRequest.time().substring(0, 8)
                    + "', from '" + signedRequest.time() + "'."));
        }
        Instant signed = read.get();
        String skew = skewMax.toSeconds() % 60 == 0 ? skewMax.toMinutes() + " min.)" : skewMax.toSeconds() + " sec.)";
        if (signed.isAfter(now.plus(skewMax))) {
            return Optional.of(SignatureErrors.invalid(
                    "Signature not yet current: " + signedRequest.time() + " is still later than "
                            + SignatureDates.text(now.plus(skewMax)) + " (" + SignatureDates.text(now) + " + " + skew));
        }
        if (signedRequest.expiresSeconds().isPresent()) {
            Instant end = signed.plusSeconds(signedRequest.expiresSeconds().get());
            return end.isBefore(now)
                    ? Optional.of(new ApiError(
                            ErrorShape.REQUEST_EXPIRED,
                            "Signature expired: " + SignatureDates.text(end) + " is now earlier than "
                                    + SignatureDates.text(now)))
                    : Optional.empty();
        }
        return signed.isBefore(now.minus(skewMax))
                ? Optional.of(SignatureErrors.invalid("Signature expired: " + signedRequest.time()
                        + " is now earlier than " + SignatureDates.text(now.minus(skewMax)) + " ("
                        + SignatureDates.text(now) + " - " + skew))
                : Optional.empty();
    }
}
