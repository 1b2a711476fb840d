<script setup lang="ts">
import { ref } from 'vue'
import { readRoster } from '@/shared/api/gatherings'
import { get, post } from '@/shared/api/http'
import type { NamedPerson } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import Field from '@/shared/forms/Field.vue'
import { inNameOrder, nameOf } from '@/shared/pages/people'
import { usePaged } from '@/shared/reading/usePaged'
import type { ConsoleView } from './useConsole'

/** Names the 记录人 and the 主讲人, and hands over the chair. */
const props = defineProps<{ view: ConsoleView }>()
const emit = defineEmits<{ close: [] }>()
const { id, brief, proceedings, chairing, room } = props.view
const chair = ref(room.me)
// Only a role that is changed here is sent: somebody else may be changing the other.
const start = { ...proceedings.value }
const recorder = ref(proceedings.value.recorder)
const lecturer = ref(proceedings.value.lecturer)

// A committee's 记录人 is often not on its roster. Not every chair may list the organisation's members, though.
const { items, refusal, word } = usePaged<NamedPerson & { category?: string | null }>(async (q) => {
  const [roster, members] = await Promise.all([
    readRoster(id, undefined, undefined, q),
    get('/api/nodes/{id}/members', { id: brief.value!.node, q }).catch(() => undefined),
  ])
  return { items: [...roster.lines, ...(members?.lines ?? [])] }
})

/** A guest may lecture, but not keep the record. */
function choices(named: NamedPerson | undefined, guests: boolean) {
  const listed = (items.value ?? []).filter((it) => guests || it.category !== 'guest')
  const found = [...listed, ...(named ? [named] : [])].filter((it) => it.name)
  return inNameOrder([...new Map(found.map((it) => [it.member, it])).values()])
}

async function save() {
  if (recorder.value?.member !== start.recorder?.member)
    await post('/api/gatherings/{id}/recorder', { member: recorder.value?.member }, { id })
  if (lecturer.value?.member !== start.lecturer?.member)
    await post('/api/gatherings/{id}/lecturer', { member: lecturer.value?.member }, { id })
  if (chair.value !== room.me) await post('/api/gatherings/{id}/chair', { member: chair.value }, { id })
  await props.view.load()
  emit('close')
}
</script>

<template>
  <FormSheet
    :title="$t('console.roles.title')"
    :confirm="$t('act.save')"
    testid="roles-save"
    :fault="refusal"
    :run="save"
    @close="emit('close')"
  >
    <Field
      v-if="chairing && chairing.chairs.length > 1"
      v-model="chair"
      :label="$t('console.roles.chair')"
      optional
    >
      <option v-for="it in chairing.chairs" :key="it.member" :value="it.member">{{ nameOf(it) }}</option>
    </Field>
    <input
      v-model="word"
      class="input"
      type="search"
      :placeholder="$t('console.search')"
      :aria-label="$t('console.search')"
      @keydown.enter.prevent
    />
    <Field v-model="recorder" :label="$t('summon.recorder')" optional>
      <option :value="undefined">{{ $t('summon.unnamed') }}</option>
      <option v-for="it in choices(recorder, false)" :key="it.member" :value="it">{{ nameOf(it) }}</option>
    </Field>
    <Field v-model="lecturer" :label="$t('voice.lecturer')" optional testid="roles-lecturer">
      <option :value="undefined">{{ $t('summon.unnamed') }}</option>
      <option v-for="it in choices(lecturer, true)" :key="it.member" :value="it">{{ nameOf(it) }}</option>
    </Field>
  </FormSheet>
</template>
