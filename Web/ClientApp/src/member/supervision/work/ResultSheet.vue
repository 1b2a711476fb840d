<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import { get, post } from '@/shared/api/http'
import FormSheet from '@/shared/components/FormSheet.vue'
import TooLong from '@/shared/components/TooLong.vue'
import { useFormat } from '@/shared/format/useFormat'
import { usePaged } from '@/shared/reading/usePaged'
import { useSession } from '@/shared/stores/session'
import PersonName from '@/shared/pages/PersonName.vue'

/** Enters a result: the member's own, or that of the unit `node`. */
const props = defineProps<{ node?: string }>()
const emit = defineEmits<{ close: []; entered: [] }>()
const { t } = useFormat()
const { me } = useSession()
const form = reactive({ title: '', day: '', link: '' })
const chosen = ref(props.node || !me ? [] : [{ member: me.member, name: me.name }])
// Each look is on record, so nobody is looked up before a name is typed.
const { word, items, refusal } = usePaged(
  async (name) => ({
    items: name ? await get('/api/results/people', { node: props.node, name }) : [],
  }),
  { key: () => props.node },
)
const offered = computed(() => [
  ...chosen.value,
  ...(items.value ?? []).filter((it) => !chosen.value.some((one) => one.member === it.member)),
])
async function enter() {
  await post('/api/results', {
    node: props.node,
    ...form,
    people: chosen.value.map((it) => it.member),
  })
  emit('entered')
  emit('close')
}
</script>

<template>
  <FormSheet
    :title="t('work.enter')"
    :confirm="t('work.send')"
    testid="result-send"
    :fault="refusal"
    :run="enter"
    @close="emit('close')"
  >
    <label class="field">
      <span>{{ t('work.what') }}</span>
      <input v-model="form.title" class="input" required data-testid="result-title" />
      <TooLong :text="form.title" :most="500" />
    </label>
    <label class="field">
      <span>{{ t('work.day') }}</span>
      <input v-model="form.day" type="date" class="input" required data-testid="result-day" />
    </label>
    <label class="field">
      <span>{{ t('work.people') }}</span>
      <input
        v-model="word"
        type="search"
        class="input"
        :placeholder="t('work.search')"
        @keydown.enter.prevent
      />
    </label>
    <div class="choices" role="group" :aria-label="t('work.people')">
      <label v-for="it in offered" :key="it.member" class="choice">
        <input v-model="chosen" type="checkbox" :value="it" /><span><PersonName :of="it" /></span>
      </label>
    </div>
    <label class="field">
      <span>{{ t('work.link') }}</span>
      <input v-model="form.link" type="url" class="input" placeholder="https://" />
    </label>
  </FormSheet>
</template>
