// One stream.
import { call, summary } from '../api.js';
import { bytes, count, duration, some, toBase64 } from '../format.js';
import { action } from '../forms.js';
import { useLoad } from '../load.js';
import { card, figures, heading, loaded, tabs } from '../parts.js';
import { go } from '../route.js';
import { Consumers } from './consumers.js';
import { Records } from './records.js';
import { settingsTable } from './settings.js';
import { Shards } from './shards.js';

const SETTINGS = {
  Shards: 'Open shards; from half to twice as many as now',
  Mode: 'PROVISIONED, or ON_DEMAND to follow the load',
  Retention: 'Hours for which records are kept, or unlimited',
  'Record size': 'KiB at most',
};

/** @param {import('../route.js').Route} route */
export function Stream(route) {
  const streamName = route.name;
  const found = useLoad(() => summary('stream', streamName), []);
  return [
    heading(
      streamName,
      action('Put', {
        title: `Put a record into ${streamName}`,
        style: 'primary',
        fields: { partitionKey: { label: 'Partition key', required: true }, data: { label: 'Data', lines: 6 } },
        run: ({ partitionKey, data }) => call('Stream/PutRecord', { streamName, partitionKey, data: toBase64(data) }),
      }),
      action('Delete', {
        title: `Delete ${streamName}`,
        style: 'bad',
        effect: () =>
          summary('stream', streamName).then(
            (now) =>
              `${some(now.records, 'record')} will be deleted, with all consumers, pipes and delivery streams. This cannot be undone.`,
          ),
        run: () => call('Stream/DeleteStream', { streamName, enforceConsumerDeletion: true }).then(() => go('streams')),
      }),
    ),
    loaded(found, (resource) => [
      figures({
        'Put/s': count(resource.inPerSecond),
        Records: count(resource.records),
        Size: bytes(resource.bytes),
        'Open shards': count(resource.shards),
        'Most unread': count(resource.backlog),
        'Furthest behind': duration(resource.ageMillis),
      }),
      tabs({ Shards, Records, Consumers, Settings }, { ...route, resource }),
    ]),
  ];
}

/** @param {import('../parts.js').TabProps} props */
function Settings({ name: streamName, resource }) {
  const found = useLoad(
    async () => (await call('Stream/DescribeStreamSummary', { streamName })).streamDescriptionSummary,
    [],
  );
  return card(
    'Settings',
    loaded(found, (now) => {
      const hours = now?.retentionPeriodHours ?? 0;
      /** @type {Record<string, (value: string) => Promise<unknown>>} */
      const setters = {
        Shards: (value) =>
          call('Stream/UpdateShardCount', {
            streamName,
            targetShardCount: Number(value),
            scalingType: 'UNIFORM_SCALING',
          }),
        Mode: (streamMode) =>
          call('Stream/UpdateStreamMode', { streamArn: resource.arn, streamModeDetails: { streamMode } }),
        Retention: (value) =>
          value === 'unlimited'
            ? call('Stream/UpdateStreamOptions', { streamName, unlimitedRetention: true })
            : call(`Stream/${Number(value) < hours ? 'Decrease' : 'Increase'}StreamRetentionPeriod`, {
                streamName,
                retentionPeriodHours: Number(value),
              }),
        'Record size': (value) =>
          call('Stream/UpdateMaxRecordSize', { streamArn: resource.arn, maxRecordSizeInKiB: Number(value) }),
      };
      const values = {
        Shards: String(now?.openShardCount),
        Mode: now?.streamModeDetails?.streamMode,
        Retention: hours > 8760 ? 'unlimited' : String(hours),
        'Record size': String(now?.maxRecordSizeInKiB),
      };
      return settingsTable(values, SETTINGS, (name, value) => setters[name](value), {
        Retention: (value) =>
          Number(value) < hours
            ? `Of ${some(resource.records, 'record')}, those older than ${value} hours will be deleted.`
            : 'No record will be deleted.',
      });
    }),
  );
}
