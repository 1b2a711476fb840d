import type { Plugin } from 'vite'

const IMPORT = /^import \{ \w+ as __exportAll \} from "[^"]+";$/m
const HELPER = `const __exportAll = (getters) => {
  const namespace = { [Symbol.toStringTag]: 'Module' }
  for (const name in getters) Object.defineProperty(namespace, name, { get: getters[name], enumerable: true })
  return namespace
};`

/**
 * Rolldown keeps its helpers in a file of their own, which no group can take. A chunk that needs only the one for
 * namespaces gets it inline, because a hundred bytes cost less than a request.
 */
export const namespaces: Plugin = {
  name: 'namespaces',
  renderChunk: (code) => (IMPORT.test(code) ? code.replace(IMPORT, HELPER) : null),
  generateBundle: {
    // Before Vite lists what each import has to preload.
    order: 'pre',
    handler(_, bundle) {
      const chunks = Object.values(bundle).filter((it) => it.type === 'chunk')
      const runtime = chunks.find((it) => it.name === 'rolldown-runtime')!.fileName
      for (const chunk of chunks)
        if (chunk.imports.includes(runtime) && !chunk.code.includes(runtime.split('/').at(-1)!))
          chunk.imports = chunk.imports.filter((it) => it !== runtime)
    },
  },
}
