package io.sluice.client.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class HomeTest {
    private static final Home LAPTOP = new Home("000000000000", "us-east-1");
    private static final Home PRODUCTION = new Home("123456789012", "eu-west-1");

    @ParameterizedTest
    @CsvSource(textBlock = """
            arn:aws:sns:us-east-1:000000000000:sales, arn:aws:sns:eu-west-1:123456789012:sales
            arn:aws:sns:us-west-2:000000000000:sales, arn:aws:sns:eu-west-1:123456789012:sales
            arn:aws:sns:us-east-1:*:sales,            arn:aws:sns:eu-west-1:*:sales
            arn:aws:sqs:us-east-1:*,                  arn:aws:sqs:eu-west-1:*
            arn:*:*:us-east-1:000000000000:*,         arn:*:*:eu-west-1:123456789012:*
            arn:aws:sqs:*:000000000000:payroll,       arn:aws:sqs:*:123456789012:payroll
            arn:aws:sqs:*,                            arn:aws:sqs:*
            arn:aws:iam::000000000000:root,           arn:aws:iam::123456789012:root
            """)
    void anArnOfTheLaptopBecomesOneOfProduction(String exported, String applied) {
        assertThat(LAPTOP.moveTo(PRODUCTION, exported)).isEqualTo(applied);
        assertThat(PRODUCTION.foreignArn(applied)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "arn:aws:sns:us-*:*:sales",
                "arn:aws:sns:us-east-1*",
                "arn:aws:sns:us-east-1:0000*:sales",
                "arn:aws:sns:us-east-1:999999999999:sales"
            })
    void anArnThatStillMissesProductionIsNamed(String exported) {
        assertThat(PRODUCTION.foreignArn(LAPTOP.moveTo(PRODUCTION, exported))).isPresent();
    }
}
