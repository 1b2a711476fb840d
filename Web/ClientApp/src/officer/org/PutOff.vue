<script setup lang="ts">
import { computed, ref } from 'vue'
import { post } from '@/shared/api/http'
import type { WorkItemView } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useNow } from '@/shared/live/clock'
import { useDesk } from '@/shared/stores/desk'
import { useLineWords } from './useLineWords'

/** Puts a line off, or brings one back. It stands below the lines, so that each of them keeps its one button. */
const props = defineProps<{ posts: Map<string, string> }>()
const DAY_MS = 86_400_000
const { t, day, dayClock } = useFormat()
const { what } = useLineWords()
const desk = useDesk()
const now = useNow()
const keyOf = (line: WorkItemView) => `${line.node} ${line.kind} ${line.until}`
const nameOf = (line: WorkItemView) =>
  props.posts.size > 1 ? `${props.posts.get(line.node)} · ${what(line)}` : what(line)
const open = computed(
  () => desk.matters?.filter((it) => it.kind !== 'sealed' && (it.due ?? Infinity) > now.value) ?? [],
)
const form = ref<{ back: boolean; key: string; days: number }>()
const offered = computed(() => (form.value?.back ? desk.putOff : open.value))
const line = computed(() => offered.value.find((it) => keyOf(it) === form.value?.key))
/** Only days that end before the deadline are offered, and then the deadline itself. */
const choices = computed(() => {
  const due = line.value?.due ?? Infinity
  return [1, 2, 3, 4, 5, 6, 7]
    .filter((days) => now.value + (days - 1) * DAY_MS < due)
    .map((days) => ({
      days,
      word: now.value + days * DAY_MS < due ? day(now.value + days * DAY_MS) : t('org.off.deadline'),
    }))
})
const begin = (back: boolean, first: WorkItemView) => (form.value = { back, key: keyOf(first), days: 1 })
async function send() {
  const [{ kind, node }, { back, days }] = [line.value!, form.value!]
  await post('/api/desk/put-off', { kind, node, days: back ? 0 : days })
  form.value = undefined
  await desk.load()
}
</script>

<template>
  <div class="row">
    <button
      v-if="open[0]"
      type="button"
      class="button slim bare"
      data-testid="org-put-off"
      @click="begin(false, open[0])"
    >
      {{ t('org.off.one') }}
    </button>
    <button
      v-if="desk.putOff[0]"
      type="button"
      class="button slim bare"
      data-testid="org-bring-back"
      @click="begin(true, desk.putOff[0])"
    >
      {{ t('org.off.count', { n: desk.putOff.length }) }}
    </button>
    <FormSheet
      v-if="form"
      :title="t(form.back ? 'org.off.list' : 'org.off.one')"
      :confirm="t(form.back ? 'org.off.back' : 'org.off.do')"
      testid="put-off-send"
      :blocked="!line"
      :run="send"
      @close="form = undefined"
    >
      <Field
        v-model="form.key"
        :label="t('org.off.which')"
        optional
        testid="put-off-line"
        @change="form.days = 1"
      >
        <option v-for="it in offered" :key="keyOf(it)" :value="keyOf(it)">{{ nameOf(it) }}</option>
      </Field>
      <p v-if="line?.until" class="quiet">{{ t('org.off.returns', { at: dayClock(line.until) }) }}</p>
      <Field v-else v-model="form.days" :label="t('org.off.until')" optional>
        <option v-for="it in choices" :key="it.days" :value="it.days">{{ it.word }}</option>
      </Field>
    </FormSheet>
  </div>
</template>
