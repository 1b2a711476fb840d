/** Writes the types and the text limits of the HTTP API from the hub's own document, where that is newer. */
import { statSync, writeFileSync } from 'node:fs'
import { SOURCES, splitOffIds } from './commandIds.mjs'

const types = new URL('../src/shared/api/schema.d.ts', import.meta.url)
const limits = new URL('../src/shared/api/textLimits.ts', import.meta.url)
const changed = (file) => statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0

/** By `Record.field`. That of a list is the limit of each item. */
const limitsOf = (document) =>
    Object.entries(document.components.schemas).flatMap(([record, { properties = {} }]) =>
        Object.entries(properties)
            .map(([field, it]) => [`${record}.${field}`, it.items ?? it, it.items && true])
            .filter(([, it]) => it.maxLength)
            .map(([name, it, list]) => [name, { max: it.maxLength, lines: it['x-lines'], list }]),
    )

if (SOURCES.some((it) => Math.min(changed(types), changed(limits)) < changed(it))) {
    const { default: read, astToString } = await import('openapi-typescript')
    const { document } = splitOffIds()
    const table = JSON.stringify(Object.fromEntries(limitsOf(document)), null, 2)
    writeFileSync(limits, `export const TEXT_LIMITS = ${table}\n`)
    writeFileSync(
        types,
        astToString(
            await read(document, {
                emptyObjectsUnknown: true,
                rootTypes: true,
                rootTypesNoSchemaPrefix: true,
            }),
        ),
    )
}
