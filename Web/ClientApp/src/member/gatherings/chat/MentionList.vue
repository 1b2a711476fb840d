<script setup lang="ts">
import { computed, onMounted, onUnmounted, ref, shallowRef, useId, watch, watchEffect } from 'vue'
import type { RoomView } from '@/member/gatherings/room/useRoom'
import { useReader } from '@/shared/reading/useReader'
import { readMentionable } from './api'
import { begunName, matching } from './mentions'

/** Offers names after an @: who spoke last, then who lets themselves be seen. The focus stays in the field. */
const props = defineProps<{ room: RoomView; field: HTMLTextAreaElement }>()
const id = useId()
const { group } = props.room.proceedings.value
// Without the list, a name that is typed in full still counts.
const { data: listed } = useReader(
  async () => group?.people.map((it) => it.name) ?? (await readMentionable(props.room.id)).names,
  { isLive: true },
)
const speakers = shallowRef<string[]>([])
const begun = ref<string>()
const dismissed = ref(false)
const active = ref(0)
const names = computed(() =>
  begun.value === undefined || dismissed.value
    ? []
    : matching([...speakers.value, ...(listed.value ?? [])], begun.value),
)

// Not with each message that comes: the names would move under the finger.
watch(begun, () => {
  const { items, me } = props.room
  speakers.value = items.value
    .flatMap((it) => (it.kind === 'message' && it.by !== me && it.name ? [it.name] : []))
    .reverse()
  active.value = 0
  dismissed.value = false
})

watchEffect((onCleanup) => {
  if (!names.value.length) return
  const { field } = props
  field.setAttribute('aria-controls', id)
  field.setAttribute('aria-activedescendant', `${id}-${active.value}`)
  onCleanup(() => ['aria-controls', 'aria-activedescendant'].forEach((it) => field.removeAttribute(it)))
})

function follow() {
  const { field } = props
  begun.value =
    document.activeElement === field ? begunName(field.value.slice(0, field.selectionEnd)) : undefined
}

function pick(name: string) {
  const { field } = props
  field.setRangeText(`${name} `, field.selectionEnd - (begun.value?.length ?? 0), field.selectionEnd, 'end')
  // After `change`, v-model no longer waits for a composition that the tap has cut short.
  for (const type of ['change', 'input']) field.dispatchEvent(new Event(type))
}

function key(event: KeyboardEvent) {
  const count = names.value.length
  if (!count || event.shiftKey || event.isComposing || event.keyCode === 229) return
  if (event.key === 'ArrowDown') active.value = (active.value + 1) % count
  else if (event.key === 'ArrowUp') active.value = (active.value + count - 1) % count
  else if (event.key === 'Enter' || event.key === 'Tab') pick(names.value[active.value]!)
  else if (event.key === 'Escape') dismissed.value = true
  else return
  event.preventDefault()
  event.stopPropagation()
}

const MOVES = ['input', 'keyup', 'click', 'focus', 'blur']
onMounted(() => {
  for (const type of MOVES) props.field.addEventListener(type, follow)
  document.addEventListener('keydown', key, true)
  follow()
})
onUnmounted(() => {
  for (const type of MOVES) props.field.removeEventListener(type, follow)
  document.removeEventListener('keydown', key, true)
})
</script>

<template>
  <div v-if="names.length" :id="id" class="names" role="listbox" :aria-label="$t('chat.mention')">
    <button
      v-for="(name, at) in names"
      :id="`${id}-${at}`"
      :key="name"
      type="button"
      role="option"
      tabindex="-1"
      :aria-selected="at === active"
      data-testid="mention"
      @mousedown.prevent
      @click="pick(name)"
    >
      {{ name }}
    </button>
  </div>
</template>

<style scoped>
.names {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(5rem, 1fr));
  gap: 4px;
}
button {
  min-height: 2.75rem;
  padding: 2px 8px;
  border-radius: var(--r-s);
  background: var(--sunken);
}
[aria-selected='true'] {
  background: var(--ink);
  color: var(--paper);
}
</style>
