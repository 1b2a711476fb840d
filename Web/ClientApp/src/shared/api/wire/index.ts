/**
 * The wire contract as types: what HTTP answers is generated from the hub (`schema.d.ts`), what is told live is written
 * down here after docs/api/protocol.md. Everything outside this folder imports from here.
 */
export * from './answers'
export * from './entries'
export * from './room'
export * from './events'
export * from './limits'
