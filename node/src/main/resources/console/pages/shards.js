// The load of a stream's shards, the split that helps, and where each came from.
import { allPages, call } from '../api.js';
import { chart, useHistory } from '../chart.js';
import { bytes, count, shardName } from '../format.js';
import { action } from '../forms.js';
import { graph } from '../graph.js';
import { useLoad } from '../load.js';
import { badge, buttons, card, columns, hint, link, loadBar, loaded, table } from '../parts.js';
import { href } from '../route.js';

const WINDOW_SECONDS = 60;
const LINEAGE_MAX = 60;

/** @param {string} streamName */
export const listShards = async (streamName) =>
  (await allPages((nextToken) => call('Stream/ListShards', { streamName, nextToken }))).flatMap((page) => page.shards);

/** @param {Api.Shard} shard */
export const isClosed = (shard) => Boolean(shard.sequenceNumberRange?.endingSequenceNumber);

/** @param {import('../parts.js').TabProps} props */
export function Shards({ name: streamName, resource }) {
  const load = useLoad(
    () => call('Stream/DiagnoseStream', { streamName, windowSeconds: WINDOW_SECONDS }),
    [],
    resource.shards <= 64,
  );
  const all = useLoad(() => listShards(streamName), [resource.shards], false);
  return [
    card(
      'Load in the last minute',
      loaded(load, ({ shards }) => {
        const highest = Math.max(...shards.map((one) => one.recordsPerSecond));
        return table(shards, {
          Shard: (one) => [
            link(href(['streams', streamName, 'records'], { shard: one.shardId }), shardName(one.shardId)),
            ' ',
            one.hot && badge('bad', 'hot'),
          ],
          Load: (one) => loadBar(one.recordsPerSecond / highest, one.hot ? 'bad' : undefined),
          'Hottest key': (one) => [
            one.hottestKey && `${one.hottestKey} (${Math.round(100 * one.hottestKeyShare)} %)`,
            one.hot && one.hottestKeyShare > 0.5 && hint('A split cannot divide one key. Give its records more keys.'),
          ],
          '#Records/s': (one) => count(one.recordsPerSecond),
          '#Bytes/s': (one) => bytes(one.bytesPerSecond),
          Actions: (one) =>
            one.splitHashKey &&
            buttons(
              action('Split', {
                title: `Split ${shardName(one.shardId)}`,
                style: one.hot ? 'primary' : undefined,
                effect: () =>
                  `Two new shards will share its ${count(one.recordsPerSecond)} records a second as evenly as its keys allow. Each key keeps its order.`,
                run: (_, { change }) =>
                  change('Stream/SplitShard', {
                    streamName,
                    shardToSplit: one.shardId,
                    newStartingHashKey: one.splitHashKey,
                  }),
              }),
            ),
        });
      }),
    ),
    columns(
      chart('Records per second', useHistory('stream', streamName), { Put: 'inPerSecond' }),
      card('Lineage', loaded(all, lineage)),
    ),
  ];
}

/** @param {Api.Shard[]} all */
function lineage(all) {
  const shards = all.slice(-LINEAGE_MAX);
  const arrows = shards.flatMap((child) =>
    shards
      .filter(({ shardId }) => [child.parentShardId, child.adjacentParentShardId].includes(shardId))
      .map((parent) => ({ from: parent.shardId, to: child.shardId })),
  );
  const boxes = shards.map((shard) => {
    const share = (Number(shard.hashKeyRange?.endingHashKey) - Number(shard.hashKeyRange?.startingHashKey)) / 2 ** 128;
    return {
      id: shard.shardId,
      title: shardName(shard.shardId),
      detail: `${isClosed(shard) ? 'closed' : 'open'} · ${count(100 * share)} % of all keys`,
      tone: isClosed(shard) ? 'muted' : '',
    };
  });
  return arrows.length
    ? [graph(boxes, arrows), all.length > shards.length && hint(`The newest ${LINEAGE_MAX} of ${count(all.length)}.`)]
    : hint(all.some(isClosed) ? `${count(all.length)} shards are too many to draw.` : 'No shard was split or merged.');
}
