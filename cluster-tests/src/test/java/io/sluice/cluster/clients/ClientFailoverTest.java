package io.sluice.cluster.clients;

import io.sluice.cluster.fault.Fault;
import io.sluice.cluster.fault.Scenario;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClustersInTurn;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Stock clients lose nothing while the first node, which leads every tablet, dies and comes back. */
@Tag("tools")
@Order(ClustersInTurn.KILLS_NODES)
final class ClientFailoverTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared();

    @TestFactory
    Stream<DynamicTest> onQueues() throws InterruptedException {
        return new Scenario(CLUSTER.get(), "queue-clients", Fault.KILL_LEADER, 1)
                .with("boto3", outage -> AwsClients.boto().runOverHttp("boto", outage))
                .with(
                        "the SDK for JavaScript",
                        outage -> AwsClients.javaScript().runOverHttp("javascript", outage))
                .with("AWS's command line", AwsCommandLineChecks::goesOnAtAnotherNode)
                .with("the synchronous SDK for Java", AwsSdkChecks::syncClient)
                .with("the asynchronous SDK for Java", outage -> new AsyncSdkCheck().run(outage))
                .with("the batch manager of the SDK for Java", AwsSdkChecks::batchManager)
                .with("JMS", outage -> AwsClients.jms().runAtLivingNodes("jms", outage))
                .with("Spring's listeners", outage -> AwsClients.spring().runAtLivingNodes("spring", outage))
                .with("sqs-consumer", outage -> AwsClients.sqsConsumer().runAtLivingNodes("consumer", outage))
                .run();
    }

    @TestFactory
    Stream<DynamicTest> onTopicsAndStreams() throws InterruptedException {
        return new Scenario(CLUSTER.get(), "fanout-clients", Fault.KILL_LEADER, 1)
                .with("boto3", outage -> AwsClients.python("fanout_client.py").runOverHttp("boto-fanout", outage))
                .with(
                        "the SDK for JavaScript",
                        outage -> AwsClients.javaScript("fanout_client.js").runOverHttp("javascript-fanout", outage))
                .with("AWS's command line", outage -> new FanoutClientChecks(outage).awsCommandLine())
                .with("the SDK for Java", outage -> new FanoutClientChecks(outage).javaSdk())
                .with(
                        "a subscriber of a shard",
                        outage -> new FanoutClientChecks(outage).aSubscriberGoesOnAtAnotherNode())
                .run();
    }
}
