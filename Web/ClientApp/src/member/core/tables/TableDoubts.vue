<script setup lang="ts">
import { computed, ref } from 'vue'
import type { TableDoubt, TablePreview } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import type { Choices } from './useTable'

/** What the file itself speaks against. Such a line goes in only once it is ticked, or its column is explained. */
const props = defineProps<{ preview: TablePreview; choices?: Choices }>()
const emit = defineEmits<{ choose: [choices: Choices] }>()
const { t, say, count } = useFormat()
const AT_A_TIME = 50
const UNREAD = '-'
const most = ref(AT_A_TIME)
const keyOf = (it: { sheet: string; line: number }) => `${it.sheet}:${it.line}`
const doubts = computed(() => props.preview.doubts ?? [])
const totals = computed(() => doubts.value.filter((it) => it.taken === undefined))
const ticked = computed(() => new Set(props.choices?.taken.map(keyOf)))
const lines = computed(() => {
  const byLine = new Map<string, TableDoubt & { causes: string[] }>()
  for (const it of doubts.value.filter((one) => one.taken !== undefined))
    byLine.set(keyOf(it), { ...it, causes: [...(byLine.get(keyOf(it))?.causes ?? []), say(it)] })
  return [...byLine.values()]
})
const columns = computed(() =>
  props.preview.sheets.flatMap(({ name, columns: all }) =>
    all
      .filter(
        ({ column, field }) => !field && doubts.value.some((it) => it.sheet === name && it.column === column),
      )
      .map((it) => ({ ...it, sheet: name })),
  ),
)
const sheetOf = (it: { sheet: string }) => (props.preview.sheets.length > 1 ? it.sheet : '')

function tick(about: TableDoubt[], isTaken: boolean) {
  const [was, keys] = [props.choices!, new Set(about.map(keyOf))]
  const isOther = (it: { sheet: string; line: number }) => !keys.has(keyOf(it))
  const taken = was.taken.filter(isOther)
  // Saying whose a payment is takes its line too.
  emit(
    'choose',
    isTaken
      ? { ...was, taken: [...taken, ...about.map(({ sheet, line }) => ({ sheet, line }))] }
      : { ...was, taken, samePeople: was.samePeople.filter(isOther), shares: was.shares.filter(isOther) },
  )
}

function explain(sheet: string, column: number, field: string) {
  const choice = { sheet, column, field: field === UNREAD ? undefined : field }
  emit('choose', { ...props.choices!, columns: [...props.choices!.columns, choice] })
}
</script>

<template>
  <section v-if="doubts.length" class="card stack" data-testid="import-doubts">
    <h3>{{ t('tables.doubts.title') }}</h3>
    <p v-for="it in totals" :key="keyOf(it) + it.zh" data-testid="import-total">
      <span class="tag ochre">{{ sheetOf(it) }} {{ t('tables.line', { n: it.line }) }}</span> {{ say(it) }}
    </p>
    <template v-if="choices">
      <Field
        v-for="it in columns"
        :key="`${it.sheet}:${it.column}`"
        model-value=""
        :label="`${sheetOf(it)} ${t('tables.doubts.column', { name: it.heading || it.column + 1 })}`"
        optional
        testid="import-doubt-column"
        @update:model-value="explain(it.sheet, it.column, $event!)"
      >
        <option value="" disabled>{{ t('tables.doubts.choose') }}</option>
        <option :value="UNREAD">{{ t('tables.doubts.ignore') }}</option>
        <option v-for="field in preview.fields" :key="field.id" :value="field.id">{{ say(field) }}</option>
      </Field>
      <p v-if="lines.length" class="small quiet">{{ t('tables.doubts.how') }}</p>
    </template>
    <label v-for="it in lines.slice(0, most)" :key="keyOf(it)" class="doubt" data-testid="import-doubt">
      <input
        v-if="choices"
        type="checkbox"
        :checked="it.taken || ticked.has(keyOf(it))"
        @change="tick([it], ($event.target as HTMLInputElement).checked)"
      />
      <span>
        <span class="small quiet"
          >{{ sheetOf(it) }} {{ t('tables.line', { n: it.line }) }} {{ it.text }}</span
        >
        <span v-for="cause in it.causes" :key="cause">{{ cause }}</span>
      </span>
    </label>
    <p v-if="lines.length > 1" class="row small">
      <button v-if="lines.length > most" type="button" class="link" @click="most += AT_A_TIME">
        {{ t('tables.more', { n: count(lines.length - most) }) }}
      </button>
      <button v-if="choices" type="button" class="link" @click="tick(lines.slice(0, most), true)">
        {{ t('tables.doubts.all') }}
      </button>
    </p>
  </section>
</template>

<style scoped>
.doubt {
  display: flex;
  align-items: center;
  gap: 10px;
  min-height: 2.75rem;
}
.doubt > input {
  flex: none;
}
.doubt > span {
  display: grid;
  overflow-wrap: anywhere;
}
</style>
