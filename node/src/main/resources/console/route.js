// The URL holds the view: #/SECTION/NAME/TAB?PARAMETERS

/** @typedef {{section: string, name: string, tab: string, query: Record<string, string | undefined>}} Route */

/** @returns {Route} */
export function currentRoute() {
  const [path, query] = location.hash.split('?');
  const [, section = '', name = '', tab = ''] = path.split('/');
  return { section, name, tab, query: Object.fromEntries(new URLSearchParams(query)) };
}

/**
 * @param {string[]} path
 * @param {Route['query']} [query]
 */
export function href(path, query = {}) {
  const given = new URLSearchParams(Object.entries(query).flatMap(([key, value]) => (value ? [[key, value]] : [])));
  return `#/${path.filter(Boolean).map(encodeURIComponent).join('/')}${given.size ? `?${given}` : ''}`;
}

/**
 * This view with some parameters changed.
 * @param {Route['query']} changes
 */
export function here(changes) {
  const { section, name, tab, query } = currentRoute();
  return href([section, name, tab], { ...query, ...changes });
}

/** @param {string[]} path */
export const go = (...path) => location.assign(href(path));
