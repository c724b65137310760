package io.sluice.cluster.fault;

import io.sluice.client.SluiceClient;
import io.sluice.cluster.harness.GroupLoad;

/** A consumer group, a pipe and an item table work through every round, and lose and repeat nothing. */
final class GroupLoadCheck {
    static final String EXPECTATION = "a consumer group, a pipe and an item table lose nothing";

    private GroupLoadCheck() {}

    static void run(Outage outage) {
        try (SluiceClient client = outage.cluster().client();
                GroupLoad load = new GroupLoad(outage.cluster(), client, outage.name("group"))) {
            for (int round = 0; round < outage.rounds(); round++) {
                outage.begin();
                outage.end();
            }
            load.finish();
        }
    }
}
