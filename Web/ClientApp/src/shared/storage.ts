export type Kept = Pick<Storage, 'getItem' | 'setItem' | 'removeItem'>

/** A webview may have no storage, forbid it or have filled it. What it does not take is kept until the page closes. */
function orMemory(storage: () => Storage) {
  const memory = new Map<string, string>()
  function attempt<T>(work: (storage: Storage) => T, otherwise?: () => T): T | undefined {
    try {
      return work(storage())
    } catch {
      return otherwise?.()
    }
  }
  function removeItem(key: string): void {
    memory.delete(key)
    attempt((it) => it.removeItem(key))
  }
  return {
    getItem: (key: string): string | null => memory.get(key) ?? attempt((it) => it.getItem(key)) ?? null,
    setItem(key: string, value: string): void {
      memory.delete(key)
      attempt(
        (it) => it.setItem(key, value),
        () => void memory.set(key, value),
      )
    },
    removeItem,
    /** Whether the value will be gone when the page closes. */
    isInMemory: (key: string) => memory.has(key),
    removeAll(prefix: string): void {
      for (const key of [...memory.keys(), ...(attempt((it) => Object.keys(it)) ?? [])])
        if (key.startsWith(prefix)) removeItem(key)
    },
  }
}

export const deviceStorage = orMemory(() => localStorage)
export const tabStorage = orMemory(() => sessionStorage)
