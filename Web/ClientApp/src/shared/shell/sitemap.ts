import { computed, inject, shallowRef, type ComputedRef, type InjectionKey } from 'vue'
import { useFormat } from '@/shared/format/useFormat'
import type * as Places from '@/shared/places'
import type { Here, Place, Text } from '@/shared/places/page'

/** Undefined until a page needs it: a member's Today and room do without, so that they come sooner. */
export const sitemap = shallowRef<typeof Places & { places: Place[] }>()

export async function loadSitemap(withOfficers: boolean): Promise<void> {
  const [found, more] = await Promise.all([
    import('@/shared/places'),
    withOfficers ? import('@/shared/places/officerPlaces') : undefined,
  ])
  if (more || !sitemap.value)
    sitemap.value = { ...found, places: [...found.MEMBER_PLACES, ...(more?.OFFICER_PLACES ?? [])] }
}

export const HERE: InjectionKey<ComputedRef<Here | undefined>> = Symbol()

/** Where the open page stands, and the sitemap's words in the language in use. */
export function useHere() {
  const { say } = useFormat()
  return {
    here: inject(
      HERE,
      computed(() => undefined),
    ),
    words: ([zh, en]: Text) => say({ zh, en }),
  }
}
