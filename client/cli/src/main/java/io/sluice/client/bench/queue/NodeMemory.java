package io.sluice.client.bench.queue;

import io.sluice.client.AccessCredentials;
import io.sluice.client.bench.queue.ScheduleResult.Memory;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads the memory usage of nodes from their metrics. */
final class NodeMemory {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final String HEAP = "jvm_memory_used_bytes{area=\"heap\"";
    private static final String RESIDENT = "process_resident_memory_bytes";

    private final List<String> addresses;
    private final Optional<AccessCredentials> key;
    private final HttpClient http =
            HttpClient.newBuilder().connectTimeout(TIMEOUT).build();

    NodeMemory(List<String> addresses, Optional<AccessCredentials> key) {
        this.key = key;
        this.addresses = List.copyOf(addresses);
    }

    /** Returns the memory usage of each node that answers, labelled with {@code moment}. */
    List<Memory> at(String moment) throws InterruptedException {
        List<Memory> all = new ArrayList<>();
        for (String address : addresses) {
            try {
                HttpRequest.Builder request =
                        HttpRequest.newBuilder(URI.create(address)).timeout(TIMEOUT);
                key.ifPresent(known -> request.header("Authorization", "Bearer " + known.written()));
                HttpResponse<String> response = http.send(request.build(), BodyHandlers.ofString());
                if (response.statusCode() == HttpURLConnection.HTTP_OK) {
                    all.add(new Memory(moment, address, sum(response.body(), HEAP), sum(response.body(), RESIDENT)));
                }
            } catch (IOException e) {
                // Skip nodes whose metrics cannot be read; the benchmark does not depend on them.
            }
        }
        return all;
    }

    private static long sum(String text, String name) {
        double sum = 0;
        for (String line : text.split("\n")) {
            if (line.startsWith(name)) {
                sum += Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1));
            }
        }
        return (long) sum;
    }
}
