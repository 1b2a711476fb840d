import { readdirSync } from 'node:fs'

/**
 * A path as the build and its tests match it: with `/` on Windows too.
 * @param {string} path
 * @returns {string}
 */
export const withSlashes = (path) => path.replaceAll('\\', '/')

/**
 * The names of everything below a folder, such as `assets/app.js`.
 * @param {string} folder
 * @returns {string[]}
 */
export const namesBelow = (folder) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' }).map(withSlashes)
