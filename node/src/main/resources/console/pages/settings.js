// The settings of any resource, each with its own dialog.
import { indented } from '../format.js';
import { action } from '../forms.js';
import { buttons, clipped, hint, table } from '../parts.js';

/**
 * @param {Record<string, string | undefined>} values
 * @param {Record<string, string>} meanings by the name of each setting that can be changed
 * @param {(name: string, value: string) => Promise<unknown>} set
 * @param {Record<string, (value: string) => string>} [effects] of the settings that can delete data
 */
export function settingsTable(values, meanings, set, effects = {}) {
  return table(Object.keys(meanings), {
    Setting: (name) => [name, hint(meanings[name])],
    Value: (name) => (values[name] ? clipped(values[name]) : '–'),
    Actions: (name) =>
      buttons(
        action('Change', {
          title: `Change ${name}`,
          fields: {
            value: {
              label: meanings[name],
              value: indented(values[name] ?? ''),
              lines: name.endsWith('Policy') ? 10 : undefined,
            },
          },
          effect: effects[name] && (({ value }) => effects[name](value)),
          run: ({ value }) => set(name, value),
        }),
      ),
  });
}
