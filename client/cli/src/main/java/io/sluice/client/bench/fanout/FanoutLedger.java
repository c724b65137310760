package io.sluice.client.bench.fanout;

import io.sluice.client.bench.load.Bodies;
import io.sluice.client.bench.load.Ledger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/** Checks that every reader gets every acknowledged message once, intact and in order. Thread-safe. */
final class FanoutLedger {
    private final int senders;
    private final List<Ledger> readers;
    private final Map<Sequence, AtomicLongArray> nextNumbers = new ConcurrentHashMap<>();
    private final LongAdder duplicated = new LongAdder();
    private final LongAdder reordered = new LongAdder();
    private final LongAdder corrupted = new LongAdder();

    private record Sequence(int reader, int partition) {}

    FanoutLedger(int senders, int readers) {
        this.senders = senders;
        this.readers = Stream.generate(() -> new Ledger(1)).limit(readers).toList();
    }

    void acknowledged(int sender, long first, int count) {
        for (Ledger reader : readers) {
            for (long number = first; number < first + count; number++) {
                reader.acknowledged(0, number * senders + sender);
            }
        }
    }

    /** A message without a header is damaged or foreign. */
    void received(int reader, int partition, List<Optional<Bodies.Header>> messages, IntPredicate redelivered) {
        AtomicLongArray next =
                nextNumbers.computeIfAbsent(new Sequence(reader, partition), any -> new AtomicLongArray(senders));
        for (int i = 0; i < messages.size(); i++) {
            Optional<Bodies.Header> header = messages.get(i);
            if (header.isEmpty()) {
                corrupted.increment();
                continue;
            }
            int sender = header.get().lane();
            long number = header.get().number();
            boolean first = readers.get(reader).delivered(0, number * senders + sender);
            if (!first && !redelivered.test(i)) {
                duplicated.increment();
            }
            if (first && partition != FanoutTarget.Sink.UNORDERED && next.getAndSet(sender, number + 1) > number) {
                reordered.increment();
            }
        }
    }

    long lost() {
        return readers.stream().mapToLong(Ledger::lost).sum();
    }

    void report(Map<String, Long> faults) {
        faults.put("lost", lost());
        faults.put("duplicated", duplicated.sum());
        faults.put("reordered", reordered.sum());
        faults.put("corrupted", corrupted.sum());
    }
}
