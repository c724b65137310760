// One stream.
import { call, summary } from '../api.js';
import { bytes, count, duration, some, toBase64 } from '../format.js';
import { action, forceField } from '../forms.js';
import { useLoad } from '../load.js';
import { card, figures, heading, loaded, tabs } from '../parts.js';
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
        run: ({ partitionKey, data }, { change }) =>
          change('Stream/PutRecord', { streamName, partitionKey, data: toBase64(data) }),
      }),
      action('Delete', {
        title: `Delete ${streamName}`,
        style: 'bad',
        fields: forceField('If it has registered consumers, or records that a delivery stream cannot write'),
        read: () => summary('stream', streamName),
        effect: ({ records }, { force }) =>
          `${some(records, 'record')} will be deleted, with all consumers, pipes and delivery streams. ` +
          (force ? 'What those cannot deliver now will be given up. ' : '') +
          'This cannot be undone.',
        run: ({ force }, { change, seen }) =>
          change('Stream/DeleteStream', { streamName, enforceConsumerDeletion: Boolean(force) }).then(
            () => `done. It held ${some(seen.records, 'record')} just before.`,
          ),
        leadsTo: () => ['streams'],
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
function Settings({ name: streamName, resource: { arn: streamArn } }) {
  const describe = async () => (await call('Stream/DescribeStreamSummary', { streamName })).streamDescriptionSummary;
  const isShorter = async (/** @type {string} */ hours) =>
    Number(hours) < ((await describe())?.retentionPeriodHours ?? 0);
  async function read() {
    const now = await describe();
    const hours = now?.retentionPeriodHours ?? 0;
    return {
      Shards: String(now?.openShardCount),
      Mode: now?.streamModeDetails?.streamMode,
      Retention: hours > 8760 ? 'unlimited' : String(hours),
      'Record size': String(now?.maxRecordSizeInKiB),
    };
  }
  /** @type {Record<string, (value: string, change: import('./settings.js').Change) => Promise<unknown>>} */
  const setters = {
    Shards: (value, change) =>
      change('Stream/UpdateShardCount', {
        streamName,
        targetShardCount: Number(value),
        scalingType: 'UNIFORM_SCALING',
      }),
    Mode: (streamMode, change) => change('Stream/UpdateStreamMode', { streamArn, streamModeDetails: { streamMode } }),
    Retention: async (value, change) =>
      value === 'unlimited'
        ? change('Stream/UpdateStreamOptions', { streamName, unlimitedRetention: true })
        : change(`Stream/${(await isShorter(value)) ? 'Decrease' : 'Increase'}StreamRetentionPeriod`, {
            streamName,
            retentionPeriodHours: Number(value),
          }),
    'Record size': (value, change) =>
      change('Stream/UpdateMaxRecordSize', { streamArn, maxRecordSizeInKiB: Number(value) }),
  };
  const effects = {
    Retention: async (/** @type {string} */ value) =>
      (await isShorter(value))
        ? `Of ${some((await summary('stream', streamName)).records, 'record')}, ` +
          `those older than ${value} hours will be deleted, even if unread.`
        : 'No record will be deleted.',
  };
  return card(
    'Settings',
    loaded(useLoad(read, []), (values) =>
      settingsTable(values, {
        meanings: SETTINGS,
        read,
        set: (name, value, change) => setters[name](value, change),
        effects,
      }),
    ),
  );
}
