package io.sluice.node.edge.queue.browse;

import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.Validated;
import io.sluice.node.api.encryption.PayloadCipher;
import io.sluice.node.api.message.Payloads;
import io.sluice.node.machine.PayloadFilter;
import io.sluice.node.model.queue.browse.BrowseEntry;
import io.sluice.node.model.queue.browse.BrowseFilter;
import io.sluice.record.v1.PayloadRecord;
import java.util.Optional;

/** Creates the filters of browse and search calls, which select messages by group and by expression. */
public final class PayloadFilters implements PayloadFilter.Maker {
    private final PayloadCipher cipher;

    public PayloadFilters(PayloadCipher cipher) {
        this.cipher = cipher;
    }

    @Override
    public Optional<PayloadFilter> make(BrowseFilter filter) {
        return compile(filter).map(compiled -> (message, nowMillis) -> {
            try {
                return compiled.evaluate(message, nowMillis);
            } catch (ApiFailure undecryptable) {
                return PayloadFilter.Verdict.FAILED; // an exception in a query would end the process
            }
        });
    }

    private Optional<PayloadFilter> compile(BrowseFilter filter) {
        if (filter.expression().isEmpty()) {
            return filter.group().isEmpty()
                    ? Optional.of((message, nowMillis) -> PayloadFilter.Verdict.MATCHED)
                    : Optional.of(
                            (message, nowMillis) -> isOf(filter.group(), Payloads.open(message.payload(), cipher)));
        }
        Validated<MessageExpression> expression = MessageExpression.of(filter.expression());
        return expression.match(
                made -> Optional.of((message, nowMillis) -> evaluate(filter, made, message, nowMillis)),
                error -> Optional.empty());
    }

    private PayloadFilter.Verdict evaluate(
            BrowseFilter filter, MessageExpression expression, BrowseEntry message, long nowMillis) {
        PayloadRecord payload = Payloads.open(message.payload(), cipher);
        PayloadFilter.Verdict verdict = isOf(filter.group(), payload);
        return verdict == PayloadFilter.Verdict.MATCHED ? expression.evaluate(message, payload, nowMillis) : verdict;
    }

    private static PayloadFilter.Verdict isOf(String group, PayloadRecord payload) {
        return group.isEmpty() || payload.getGroupId().equals(group)
                ? PayloadFilter.Verdict.MATCHED
                : PayloadFilter.Verdict.NOT_MATCHED;
    }
}
