import { computed } from 'vue'
import type { CaseReadership } from '@/shared/api/schema'
import { useReader } from '@/shared/reading/useReader'

/** Who would read a case that is being written. That changes with the names in it, so it is asked for again after each change. */
export function useReadership<T>(
  written: () => T,
  ask: (it: T) => Promise<CaseReadership>,
  known?: CaseReadership,
) {
  const typed = computed(() => JSON.stringify(written()))
  const {
    data,
    failure: fault,
    load: preview,
  } = useReader(() => ask(written()), { when: () => false, typed })
  const readership = computed(() => (fault.value ? undefined : (data.value ?? known)))
  return { readership, fault, preview }
}
