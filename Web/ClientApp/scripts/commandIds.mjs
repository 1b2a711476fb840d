/** Finds the ids of commands in the hub's document. `post` fills them in, so the types that pages see have none. */
import { readFileSync } from 'node:fs'

export const SOURCES = ['../openapi.json', '../src/shared/api/commands/ownIds.json'].map(
    (it) => new URL(it, import.meta.url),
)

function remove(schema, field) {
    delete schema.properties[field]
    schema.required = schema.required?.filter((it) => it !== field)
}

/**
 * @returns {{ document: object, idPaths: Record<string, string> }} The document without those ids, and where the id goes
 * for each route that does not simply take a `requestId`. The path is empty where a route takes none.
 */
export function splitOffIds() {
    const [document, { makes, says }] = SOURCES.map((it) => JSON.parse(readFileSync(it, 'utf8')))
    const resolve = (it) =>
        document.components.schemas[
            (it?.oneOf ?? [it])
                .find((one) => one?.$ref)
                ?.$ref.split('/')
                .at(-1)
        ]
    const idPaths = {}
    const found = []
    for (const [route, { post }] of Object.entries(document.paths)) {
        if (!post) continue
        post.parameters = post.parameters?.filter((it) => it.name !== 'requestId')
        const body = resolve(post.requestBody?.content['application/json']?.schema)
        const field = says.includes(route) ? 'clientId' : 'requestId'
        const inner = Object.entries(body?.properties ?? {}).map(([name, it]) => [
            `${name}.${field}`,
            resolve(it),
        ])
        const [path = '', holder] = [[field, body], ...inner].find(([, it]) => it?.properties?.[field]) ?? []
        if (path !== 'requestId') idPaths[route] = path
        if (holder) found.push([holder, field])
        if (route in makes) found.push([body, 'id'])
    }
    // Afterwards, because routes share schemas.
    for (const [schema, field] of found) remove(schema, field)
    return { document, idPaths }
}
