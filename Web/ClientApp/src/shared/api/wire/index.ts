/**
 * The types of the HTTP API and of the live connection, by the names that the client uses. They are generated from the hub's
 * records (`schema.d.ts`). Everything outside this folder imports from here.
 */
export * from './answers'
export * from './live'
export * from './limits'
