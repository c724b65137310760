// The steps of an action, from its form to its result. It does what its dialog said, and does that once.
import { ApiError, changes, newAttemptId } from './api.js';

/** The cluster answers a repeated request id for two minutes, and a call can take 30 seconds to get there. */
const REPEATABLE_MILLIS = 90_000;
/** A busy queue's counts never stand still. So they may move for this long after the user was told that they do. */
const MOVING_COUNTS_MILLIS = 10_000;
/** So that the second half of a double press does not confirm a preview that nobody has read. */
const READING_MILLIS = 500;

/** @typedef {import('./forms.js').Values} Values */
/** @typedef {Record<string, import('./forms.js').Field>} Fields */
/**
 * @template S
 * @typedef {object} Attempt What the user has confirmed. After a lost response, the next press gets the same one.
 * @property {string} id
 * @property {S} seen what `read` gave at the confirmation
 * @property {number} startedMillis
 * @property {boolean} isRepeat
 * @property {ReturnType<typeof changes>} change
 */
/**
 * @template S
 * @typedef {object} Action
 * @property {string} title
 * @property {Fields | (() => Promise<Fields>)} [fields] a function reads the present values, which must still be the
 *   same at the confirmation
 * @property {'primary' | 'bad'} [style]
 * @property {(values: Values) => Promise<S>} [read] what the effect depends on; read again at the confirmation
 * @property {(seen: S, values: Values) => string} [effect] what it will do; must be confirmed, and again if it changes
 * @property {(values: Values, attempt: Attempt<S>) => Promise<unknown>} run a string that it returns tells the result
 * @property {boolean} [showsResult] keeps the dialog open with the content that `run` returns
 * @property {boolean} [changesNothing] so it can be cancelled, and run again
 * @property {(values: Values) => string[]} [leadsTo] the page to show afterwards
 */

/** @template S */
export class Steps {
  /** @type {'ready' | 'loading' | 'showing' | 'running' | 'done'} */
  phase = 'ready';
  /** @type {Fields | undefined} */
  fields;
  /** @type {{text: string, valuesKey: string, changedMillis: number} | undefined} */
  preview;
  error = '';
  /** @type {unknown} */
  result;
  /**
   * Attempts that may or may not have taken effect, by the form's values.
   * @type {Map<string, Omit<Attempt<S>, 'change' | 'isRepeat'>>}
   */
  unanswered = new Map();

  /**
   * @param {Action<S>} action
   * @param {object} dialog
   * @param {() => void} dialog.draw
   * @param {() => boolean} dialog.isOpen
   * @param {(values: Values) => void} dialog.ran told when `run` has ended, also with an error
   */
  constructor(action, dialog) {
    this.action = action;
    this.dialog = dialog;
    this.fields = typeof action.fields === 'function' ? undefined : (action.fields ?? {});
  }

  /** Loads the form, or the preview of an action that has none. */
  begin() {
    if (!this.fields || (this.action.effect && !this.action.fields)) this.press({});
  }

  edit() {
    if (this.phase !== 'ready' && this.phase !== 'showing') return;
    this.preview = this.result = undefined;
    this.dialog.draw();
  }

  /** @param {Values} values */
  async press(values) {
    if (this.phase !== 'ready') return;
    this.error = '';
    this.result = undefined;
    this.#enter('loading');
    try {
      const attempt = this.unanswered.get(JSON.stringify(values)) ?? (await this.#confirm(values));
      if (attempt && this.dialog.isOpen()) return await this.#run(values, attempt);
    } catch (error) {
      this.#fail(error);
    }
    this.#enter('ready');
  }

  /**
   * Gives an attempt only if all that the dialog shows is still true.
   * @param {Values} values
   */
  async #confirm(values) {
    const { fields, read, effect } = this.action;
    if (typeof fields === 'function') {
      const shown = this.fields;
      this.fields = await fields();
      if (!shown) return undefined;
      if (JSON.stringify(shown) !== JSON.stringify(this.fields))
        throw new Error('Nothing was done: somebody has changed this meanwhile. The form now has the present value.');
    }
    const seen = /** @type {S} */ (await read?.(values));
    if (effect && !(await this.#wasShown(effect(seen, values), JSON.stringify(values)))) return undefined;
    return { id: newAttemptId(), seen, startedMillis: Date.now() };
  }

  /**
   * Whether the user has seen this effect. If not, it is shown.
   * @param {string} text
   * @param {string} valuesKey
   */
  async #wasShown(text, valuesKey) {
    const shown = this.preview?.valuesKey === valuesKey ? this.preview : undefined;
    const countsMayMove = shown && Date.now() - shown.changedMillis < MOVING_COUNTS_MILLIS;
    if (shown?.text === text || (countsMayMove && withoutCounts(shown.text) === withoutCounts(text))) return true;
    this.preview = { text, valuesKey, changedMillis: shown ? Date.now() : 0 };
    if (shown || this.action.fields) {
      this.#enter('showing');
      await new Promise((resolve) => setTimeout(resolve, READING_MILLIS));
    }
    return false;
  }

  /**
   * @param {Values} values
   * @param {Omit<Attempt<S>, 'change' | 'isRepeat'>} attempt
   */
  async #run(values, attempt) {
    const { run, changesNothing } = this.action;
    const valuesKey = JSON.stringify(values);
    if (Date.now() - attempt.startedMillis > REPEATABLE_MILLIS)
      throw new Error('It is too late to repeat this safely. Close the dialog, and look whether it has happened.');
    this.#enter(changesNothing ? 'loading' : 'running');
    try {
      const isRepeat = this.unanswered.has(valuesKey);
      this.result = await run(values, { ...attempt, isRepeat, change: changes(attempt.id) });
      this.preview = undefined;
      this.#enter(changesNothing ? 'ready' : 'done');
    } catch (error) {
      this.#fail(error);
      if (!changesNothing && error instanceof ApiError && error.leavesOutcomeUnknown()) {
        this.unanswered.set(valuesKey, attempt);
        this.error += ' It may or may not have happened. Trying again here will not do it twice.';
      }
      this.#enter('ready');
    }
    if (!changesNothing) this.dialog.ran(values);
  }

  /** @param {Values | undefined} values those of the form, if it is drawn */
  needsPreview(values) {
    return Boolean(this.action.effect) && !this.preview && !this.unanswered.has(JSON.stringify(values));
  }

  /** @param {unknown} error */
  #fail(error) {
    this.preview = undefined;
    this.error = error instanceof Error ? error.message : String(error);
  }

  /** @param {Steps<S>['phase']} phase */
  #enter(phase) {
    this.phase = phase;
    this.dialog.draw();
  }
}

/** @param {string} text */
const withoutCounts = (text) => text.replace(/\d[\d,.]*|s\b/g, '');
