/** Writes the types of what the HTTP API takes and answers from the hub's own document, where that is newer. */
import { statSync, writeFileSync } from 'node:fs'
import { SOURCES, splitOffIds } from './commandIds.mjs'

const types = new URL('../src/shared/api/schema.d.ts', import.meta.url)
const changed = (file) => statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0

if (SOURCES.some((it) => changed(types) < changed(it))) {
    const { default: read, astToString } = await import('openapi-typescript')
    writeFileSync(
        types,
        astToString(
            await read(splitOffIds().document, {
                emptyObjectsUnknown: true,
                rootTypes: true,
                rootTypesNoSchemaPrefix: true,
            }),
        ),
    )
}
