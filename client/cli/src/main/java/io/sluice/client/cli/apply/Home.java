package io.sluice.client.cli.apply;

import io.sluice.client.SluiceClient;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The account and region of the resources that a caller creates. */
record Home(String account, String region) {
    static final String KEY = "exportedFrom";

    /** The beginning of an ARN of our services. In a policy each part may have wildcards, which may span the rest. */
    private static final Pattern ARN = Pattern.compile(
            "(arn:[a-z*?]+:(?:sqs|sns|kinesis|firehose|[a-z]*[*?][a-z*?]*):)" + "([a-z0-9*?-]+)((?::([0-9*?]+))?:?)");

    private static final int REGION = 2;
    private static final int ACCOUNT = 4;

    static Home of(SluiceClient client) {
        String[] arn = client.definitions()
                .checkQueue("any", Map.of(), Map.of())
                .getIdentifier()
                .split(":", -1);
        return new Home(arn[4], arn[3]);
    }

    static Home read(YamlValue value) {
        value.allowOnly("account", "region");
        value.member("account").require(value.member("account").text().matches("\\d{12}"), "must be 12 digits");
        return new Home(value.member("account").text(), value.member("region").text());
    }

    /** Rewrites a policy or an ARN. In development mode an account's resources go by any region. */
    String moveTo(Home target, String text) {
        if (equals(target)) {
            return text;
        }
        return ARN.matcher(text)
                .replaceAll(arn -> hasOwnRegion(arn) ? "$1" + target.region + "$3" : "$0")
                .replaceAll("(?<=[:\"])" + account + "(?=:)|(?<=\")" + account + "(?=\")", target.account);
    }

    /** An account's resources have one region here, so a policy that named another would never match them. */
    String inOwnRegion(String policy) {
        return ARN.matcher(policy).replaceAll(arn -> hasOwnRegion(arn) ? "$1" + region + "$3" : "$0");
    }

    /** The beginning of an ARN in the text that has another account or region. */
    Optional<String> foreignArn(String text) {
        return ARN.matcher(text)
                .results()
                .filter(arn -> !allows(arn.group(REGION), region) || !allows(arn.group(ACCOUNT), account))
                .map(MatchResult::group)
                .findFirst();
    }

    private boolean hasOwnRegion(MatchResult arn) {
        return arn.group(REGION).equals(region)
                || (account.equals(arn.group(ACCOUNT)) && arn.group(REGION).matches("[^*?]+"));
    }

    private static boolean allows(@Nullable String pattern, String value) {
        return pattern == null || value.matches(pattern.replaceAll("\\*+", ".*").replace('?', '.'));
    }
}
