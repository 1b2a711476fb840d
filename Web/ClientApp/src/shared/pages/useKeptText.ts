import { onScopeDispose, ref, watch, type Ref } from 'vue'
import { keptTexts } from '@/shared/forms/unsent'
import { draftKey } from '@/shared/live/outboxStore'
import { deviceStorage } from '@/shared/storage'
import { useSession } from '@/shared/stores/session'

/** The text of a field, kept on this device until `forget` is called or the member signs out by hand. */
export function useKeptText(place: string, initial = ''): { text: Ref<string>; forget: () => void } {
  const key = draftKey(useSession().me?.member ?? '', place)
  const text = ref(deviceStorage.getItem(key) ?? initial)
  const forget = () => deviceStorage.removeItem(key)
  watch(text, (now) => (now === initial ? forget() : deviceStorage.setItem(key, now)), { flush: 'sync' })
  keptTexts.add(text)
  onScopeDispose(() => keptTexts.delete(text), true)
  return { text, forget }
}

/** The same for fields that a form already has. Returns what forgets them all. */
export function keepFields(place: string, fields: Record<string, Ref<string>>): () => void {
  const forgets = Object.entries(fields).map(([name, field]) => {
    const { text, forget } = useKeptText(`${place}.${name}`, field.value)
    field.value = text.value
    watch(field, (now) => (text.value = now), { flush: 'sync' })
    return forget
  })
  return () => forgets.forEach((forget) => forget())
}
