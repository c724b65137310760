// The settings of any resource, each with its own dialog.
import { indented } from '../format.js';
import { action } from '../forms.js';
import { buttons, clipped, hint, table } from '../parts.js';

/** @typedef {Record<string, string | undefined>} Settings */
/** @typedef {import('../action.js').Attempt<unknown>['change']} Change */
/** @typedef {(name: string, value: string, change: Change) => Promise<unknown>} Setter */

/**
 * @param {Settings} values
 * @param {object} resource
 * @param {Record<string, string>} resource.meanings by the name of each setting that can be changed
 * @param {() => Promise<Settings>} resource.read
 * @param {Setter} resource.set
 * @param {Record<string, ((value: string) => Promise<string>) | undefined>} [resource.effects] of the settings that
 *   can delete data
 */
export function settingsTable(values, { meanings, read, set, effects = {} }) {
  return table(Object.keys(meanings), {
    Setting: (name) => [name, hint(meanings[name])],
    Value: (name) => (values[name] ? clipped(values[name]) : '–'),
    Actions: (name) =>
      buttons(
        action('Change', {
          title: `Change ${name}`,
          fields: async () => ({
            value: {
              label: meanings[name],
              value: indented((await read())[name] ?? ''),
              lines: name.endsWith('Policy') ? 10 : undefined,
            },
          }),
          read: async ({ value }) => (await effects[name]?.(value)) ?? '',
          effect: effects[name] && ((text) => text),
          run: ({ value }, { change }) => set(name, value, change),
        }),
      ),
  });
}
