package io.sluice.client.cli.apply;

import io.sluice.client.SluiceClient;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The account and region of the resources that a caller creates. */
record Home(String account, String region) {
    static final String KEY = "exportedFrom";

    private static final Pattern ARN = Pattern.compile("arn:aws:(sqs|sns|kinesis):([a-z0-9-]+):(\\d{12}):");

    static Home of(SluiceClient client) {
        String[] arn = client.definitions()
                .checkQueue("any", Map.of(), Map.of())
                .identifier()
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
                .replaceAll(arn -> arn.group(3).equals(account) || arn.group(2).equals(region)
                        ? "arn:aws:$1:" + target.region + ":$3:"
                        : "$0")
                .replaceAll("(?<=[:\"])" + account + "(?=:)|(?<=\")" + account + "(?=\")", target.account);
    }

    /** The beginning of an ARN in the text that has another account or region. */
    Optional<String> foreignArn(String text) {
        return ARN.matcher(text)
                .results()
                .filter(arn -> !equals(new Home(arn.group(3), arn.group(2))))
                .map(MatchResult::group)
                .findFirst();
    }
}
