import { nextTick, ref, watch, type Ref } from 'vue'
import { draftKey } from '@/shared/live/outboxStore'
import { deviceStorage } from '@/shared/storage'
import { useSession } from '@/shared/stores/session'
import { fieldsByName, fieldsOf, fill, valueOf, type Field, type Value } from './fields'

export interface FormDraft {
  isRestored: Ref<boolean>
  /** Whether the device really has all of it. */
  isKept: () => boolean
  keep: (touched: ReadonlySet<Field>) => void
  forget: () => void
  /** Forgets it, and puts the fields back as they were without it. */
  discard: () => void
}

/** Where a draft has the form's list, among the names of its fields. */
const ROWS = '[rows]'

/** A consent is given anew each time. */
const isConsent = (it: Field) => it.type === 'checkbox' && it.required

/** Keeps what a member filled in, by page and `name`, and fills it in again when they next open that form. */
export function useFormDraft(
  form: Ref<HTMLFormElement | undefined>,
  name: string,
  rows?: Ref<string>,
): FormDraft | undefined {
  const member = useSession().me?.member
  if (!member) return undefined
  const key = draftKey(member, `form.${location.pathname}${location.search}.${name}`)
  const isRestored = ref(false)
  /** Values whose field has not appeared yet. */
  let waiting = new Map<string, Value>()
  const blank = new Map<Field, Value>()
  /** A button has added, moved or removed rows. Filling in fields cannot bring that back, so the draft stops there. */
  let isReshaped = false
  let beforeButton: string | undefined

  /** One field at a time, because a choice may replace the fields below it. */
  function restore(): void {
    if (!waiting.size) return
    const fields = fieldsByName(form.value)
    for (const field of fields.values()) if (!blank.has(field)) blank.set(field, valueOf(field))
    const filled = [...fields].find(([name, it]) => waiting.has(name) && fill(it, waiting.get(name)!))
    if (!filled) return
    waiting.delete(filled[0])
    void nextTick(restore)
  }

  const values = () => JSON.stringify(fieldsOf(form.value).map(valueOf))
  const isButton = ({ target }: Event) => (target as Element).closest('button[type=button]')

  function beforeClick(event: Event): void {
    if (!rows && isButton(event)) beforeButton = values()
  }

  async function afterClick(event: Event): Promise<void> {
    await nextTick()
    if (!isButton(event) || !beforeButton || values() === beforeButton) return
    isReshaped = true
    waiting.clear()
  }

  function keep(touched: ReadonlySet<Field>): void {
    if (isReshaped) return
    const filled = [...fieldsByName(form.value)].filter(([, it]) => touched.has(it) && !isConsent(it))
    for (const [name] of filled) waiting.delete(name)
    deviceStorage.setItem(
      key,
      JSON.stringify([
        ...waiting,
        ...filled.map(([name, it]) => [name, valueOf(it)]),
        ...(rows?.value ? [[ROWS, rows.value]] : []),
      ]),
    )
  }

  function forget(): void {
    waiting.clear()
    isRestored.value = false
    deviceStorage.removeItem(key)
  }

  function discard(): void {
    beforeButton = undefined
    for (const field of fieldsByName(form.value).values())
      if (blank.has(field)) fill(field, blank.get(field)!)
    if (rows) rows.value = ''
    forget()
  }

  watch(
    form,
    (element, _, onCleanup) => {
      waiting = new Map(JSON.parse(deviceStorage.getItem(key) ?? '[]') as [string, Value][])
      isRestored.value = waiting.size > 0
      if (rows && waiting.has(ROWS)) rows.value = String(waiting.get(ROWS))
      waiting.delete(ROWS)
      element?.addEventListener('click', beforeClick, true)
      element?.addEventListener('click', afterClick)
      if (!element || !waiting.size) return
      const observer = new MutationObserver(restore)
      observer.observe(element, { childList: true, subtree: true })
      onCleanup(() => observer.disconnect())
      // Once `v-model` has given the fields their first values.
      void Promise.resolve().then(restore)
    },
    { flush: 'post' },
  )
  const isKept = () => !isReshaped && deviceStorage.getItem(key) !== null && !deviceStorage.isInMemory(key)
  return { isRestored, isKept, keep, forget, discard }
}
