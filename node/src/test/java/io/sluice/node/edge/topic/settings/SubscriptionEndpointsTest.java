package io.sluice.node.edge.topic.settings;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.api.v1.SubscribeRequest;
import io.sluice.node.api.access.Action;
import io.sluice.node.api.access.Caller;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.topic.TopicArns;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.worker.outbound.AddressGuard;
import io.sluice.node.worker.outbound.NoProviders;
import io.sluice.node.worker.outbound.ProviderClients;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SubscriptionEndpointsTest {
    @ParameterizedTest
    @CsvSource({
        "sms, +15555550100, topics.smsUrl",
        "application, arn:aws:sns:us-east-1:000000000000:endpoint/GCM/app/00000000-0000-0000-0000-000000000000, fcmUrl"
    })
    void aNumberOrDeviceWithoutAProviderIsRefused(String protocol, String endpoint, String setting) {
        ApiCall call = new ApiCall(
                0,
                Caller.development("000000000000"),
                Action.of(ResourceKind.TOPIC, "Subscribe"),
                Optional.empty(),
                true,
                MemoryBudget.ofHeap().open(""));
        SubscribeRequest request = SubscribeRequest.newBuilder()
                .setProtocol(protocol)
                .setEndpoint(endpoint)
                .build();

        try (ProviderClients providers = new ProviderClients(NoProviders.CONFIG, new AddressGuard(List.of()))) {
            SubscriptionEndpoints endpoints = new SubscriptionEndpoints(new TopicArns("us-east-1"), providers);

            assertThatThrownBy(() -> endpoints.subscriber(call, request, false)).hasMessageContaining(setting);
        }
    }
}
