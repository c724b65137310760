// Messages that a queue will get later, once or repeatedly.
import { call } from '../api.js';
import { count, duration, parseAttributes } from '../format.js';
import { action, messageFields } from '../forms.js';
import { useLoad } from '../load.js';
import { badge, buttons, card, clipped, creator, empty, loaded, pager, table, time } from '../parts.js';

/** @param {import('../parts.js').TabProps} props */
export function Schedules({ name: queueUrl, query: { page } }) {
  const found = useLoad(() => call('Queue/ListSchedules', { queueUrl, nextToken: page, maxResults: 100 }), [page]);
  const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
  return card(
    'Schedules',
    loaded(found, ({ schedules, nextToken }) => [
      table(
        schedules,
        {
          Name: (one) => one.scheduleId,
          Next: (one) => time(one.nextTimestamp),
          Repeats: ({ recurrence }) =>
            !recurrence
              ? 'once'
              : recurrence.cron
                ? clipped(`${recurrence.cron} ${recurrence.timeZone}`)
                : `every ${duration(recurrence.rateMillis)}`,
          '#Runs': (one) => count(one.runs),
          Creator: (one) => creator(one.creator),
          State: ({ lastError }) => (lastError ? [badge('bad', 'stopped'), clipped(lastError)] : '–'),
          Actions: ({ scheduleId, recurrence }) =>
            buttons(
              action('Delete', {
                title: `Delete ${scheduleId}`,
                style: 'bad',
                effect: () => (recurrence ? 'It will send no further message.' : '1 message will not be sent.'),
                run: (_, { change }) => change('Queue/CancelSchedule', { queueUrl, scheduleId }),
              }),
            ),
        },
        empty('Nothing is scheduled.', `schedule put ${queueUrl} --cron '0 9 * * *' 'hello'`),
      ),
      pager(nextToken),
    ]),
    action('Schedule', {
      title: 'Schedule a message',
      fields: {
        scheduleId: { label: 'Name', required: true },
        at: { label: 'Once, at', type: 'datetime-local' },
        cron: { label: `Or by cron, in ${timeZone}`, example: '0 9 * * *' },
        ...messageFields(queueUrl),
      },
      run: ({ scheduleId, at, cron, ...values }, { change }) =>
        change('Queue/ScheduleMessage', {
          queueUrl,
          scheduleId,
          messageBody: values.body,
          messageAttributes: parseAttributes(values.attributes),
          messageGroupId: values.group || undefined,
          atTimestamp: at ? String(Date.parse(at)) : undefined,
          recurrence: cron ? { cron, timeZone } : undefined,
        }),
    }),
  );
}
