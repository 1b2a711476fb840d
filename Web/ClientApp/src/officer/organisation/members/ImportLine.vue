<script setup lang="ts">
import { computed, ref } from 'vue'
import { get, post } from '@/shared/api/http'
import type { RecentImport, RosterOutcome } from '@/shared/api/schema'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import ActButton from '@/shared/pages/ActButton.vue'
import { nameOf } from '@/shared/pages/people'
import { useReader } from '@/shared/reading/useReader'

/** One import, and the way to undo it: first what that would do. */
const props = defineProps<{ it: RecentImport }>()
const emit = defineEmits<{ done: [outcome: RosterOutcome] }>()
const MAX_NAMED = 50
const { t, count, dayClock } = useFormat()
const remove = ref<string[]>([])
const going = computed(() => preview.value?.people.filter((one) => !one.stays) ?? [])
const undecided = computed(() => preview.value?.people.filter((one) => one.stays) ?? [])
const names = computed(
  () =>
    going.value.slice(0, MAX_NAMED).map(nameOf).join(t('members.separator')) +
    (going.value.length > MAX_NAMED ? '…' : ''),
)
const effects = computed(() => {
  const { reverted = 0, surviving = 0, posts = 0, nodes = 0 } = preview.value ?? {}
  return Object.entries({ reverted, surviving, posts, nodes, enterprises: props.it.enterprises }).filter(
    ([, n]) => n,
  )
})
const valuesThat = (goBack: boolean) =>
  preview.value?.values
    ?.filter((one) => one.goesBack === goBack)
    .map((one) => `${nameOf(one) || t('roll.withheld')} ${t(`roll.kinds.${one.kind}`)}`)
    .join(t('members.separator'))

const {
  data: preview,
  refusal,
  load,
} = useReader(() => get('/api/roster/imports/{id}', { id: props.it.id }), {
  key: () => props.it.id,
  when: () => false,
})

function begin() {
  preview.value = undefined
  remove.value = []
  void load()
}
async function undo() {
  emit('done', await post('/api/roster/imports/{id}/undo', { remove: remove.value }, { id: props.it.id }))
}
</script>

<template>
  <div class="spread" data-testid="import-line">
    <p class="small">
      {{
        t('members.undo.line', {
          when: dayClock(it.at),
          by: it.by,
          file: it.fileName ? t('members.undo.file', { name: it.fileName }) : '',
          added: count(it.added),
          updated: count(it.updated),
        })
      }}
    </p>
    <span v-if="it.undoneAt" class="tag">{{ t('roll.states.undone') }}</span>
    <ActButton
      v-else
      :label="t('members.undo.open')"
      testid="import-undo"
      :blocked="!preview"
      :run="undo"
      @open="begin"
    >
      <RefusalNote :refusal="refusal" />
      <Loading v-if="!preview && !refusal" />
      <template v-if="preview">
        <p data-testid="undo-going">
          {{
            going.length
              ? t('members.undo.going', { n: count(going.length), names })
              : t('members.undo.nobody')
          }}
        </p>
        <div v-for="[key, n] in effects" :key="key">
          <p>{{ t(`members.undo.${key}`, { n: count(n) }) }}</p>
          <p v-if="key === 'reverted' || key === 'surviving'" class="small quiet">
            {{ valuesThat(key === 'reverted') }}
          </p>
        </div>
        <fieldset v-if="undecided.length" class="stack">
          <legend class="legend">{{ t('members.undo.decide') }}</legend>
          <label v-for="one in undecided" :key="one.member" class="row" data-testid="undo-undecided">
            <input v-model="remove" type="checkbox" :value="one.member" />
            {{ nameOf(one) || t('roll.withheld') }}
            <span class="small quiet">{{ t(`members.undo.stays.${one.stays}`) }}</span>
          </label>
        </fieldset>
      </template>
    </ActButton>
  </div>
</template>
